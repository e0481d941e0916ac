// Package search indexes the texts of the tables that grow with the years, so that a search decodes only the rows that
// it shows.
//
// Words match as substrings, so an index is a compact list of folded texts in the order of the results. A [Source]
// says which table it is made from. It is built by the first search that needs it, and kept only in the [view.Cache].
// Each later search first indexes the rows that [table.Changes] names, whether they are new, changed, rejected or
// erased. The index is built again after the node has switched to new caches.
//
// An index is the same for every viewer, so the caller must check who may see a result. It never holds an opened
// sealed text. The node drops it when it scrubs erased records from the disk.
package search
