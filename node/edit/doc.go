// Package edit keeps edits that were made apart from erasing each other.
//
// A subject declares each thing that people edit as a [Type]: which acts write it, and which parts it has. Fields that
// give each other meaning, such as a price and its unit, are one part. [Types] does the rest for all of them:
//
//   - When an act is signed, [Types.Changes] names the parts that it changes, with a hash of each old value. That goes
//     into the act's base, and the rules reject the act if anything that it overwrites has changed.
//   - [Types.Redos] merges such an act with the present value, on the device that signed it.
//   - [Types.Open] lists what is left: parts that two people changed, things about which Coop always asks, and edits
//     that an act without a base has overwritten. [Types.Settle] applies or discards one.
//   - [Types.Clashes] compares a form's command with the edits that arrived while the form was open.
//
// A merged value is saved through the subject's own code, so its checks run. No rule depends on this package. See
// docs/protocol/edits.md.
package edit
