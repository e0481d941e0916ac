// Package format0 reads the data folders and exports of release 3a2c32c, which
// used storage format 0.
//
// Format 1 changed several signed bodies and rules, and signed records cannot be
// rewritten. The packages under internal therefore keep the format-0 decoders and
// rules, reduced to what reading needs. They are frozen: a change there changes
// the result of an old vote or payment. Four live packages are shared, because
// both formats agree on them: record (the envelope and signatures), history
// (admission), table, and document (merging edits).
//
// Nothing here writes to a format-0 folder, signs a record or runs in a node.
// [ReadFolder] and [Examine] return a [Coop], whose state has the types of the
// current format so that succession and the audit views can use it.
package format0
