package bridge

import (
	"slices"
	"strings"

	"coop/crdt/document"
)

// codeOverlap is the code of the only problem that is no refusal.
const codeOverlap = "automerge/overlap"

// mergeText applies the change from before to after to the text current, and reports whether both changed the same
// words. Coop cannot record a conflict among one device's edits, so the text itself then gets both wordings.
func mergeText(before, after, current string) (merged string, overlaps bool) {
	if before == current {
		return after, false
	}
	if merged = document.Merge(before, after, current); merged == document.Merge(before, current, after) {
		return merged, touchesDeletion(before, after, current)
	}
	theirs, at := replacements(before, current), 0
	var marked strings.Builder
	for _, p := range document.Compare(before, after) {
		if other := theirs[at]; p.Was != "" && p.Is != "" && other.Is != "" && other.Is != p.Is {
			marked.WriteString("/ ")
		}
		marked.WriteString(p.Both + p.Is)
		at += len(p.Both) + len(p.Was)
	}
	return document.Merge(before, marked.String(), current), true
}

// replacements returns the passages of before that after replaces or deletes, by their offset.
func replacements(before, after string) map[int]document.Piece {
	all, at := map[int]document.Piece{}, 0
	for _, p := range document.Compare(before, after) {
		if p.Was != "" {
			all[at] = p
		}
		at += len(p.Both) + len(p.Was)
	}
	return all
}

// touchesDeletion reports whether one of two texts deletes words that the other rewrites.
func touchesDeletion(before, a, b string) bool {
	others := replacements(before, b)
	for i, p := range replacements(before, a) {
		for j, q := range others {
			if (p.Is == "") != (q.Is == "") && i < j+len(q.Was) && j < i+len(p.Was) {
				return true
			}
		}
	}
	return false
}

// mergeList applies the additions and removals between before and after to the list current.
func mergeList(before, after, current []string) []string {
	merged := slices.DeleteFunc(orEmpty(after), func(item string) bool {
		return slices.Contains(before, item) && !slices.Contains(current, item)
	})
	for _, item := range current {
		if !slices.Contains(before, item) && !slices.Contains(after, item) {
			merged = append(merged, item)
		}
	}
	return merged
}
