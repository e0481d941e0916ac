package web

// decisionsRoutes lists the pages of the Decisions section.
var decisionsRoutes = []page{
	{"/decisions", decisions, nil},
	{"/decisions/new", newDecision, acts{"look": previewProposal, "change": change, "open": openDecision}},
	{"/decisions/{id}", decision, withTalk(acts{"vote": vote, "withdraw": withdraw, "close": closeDecision})},
	{"/decisions/{id}/proof", proof, acts{"stay": stay}},
	{"/drafts/new", newDraft, acts{"": addDraft}},
	{"/drafts/{id}", draft, withTalk(acts{"": saveDraft, "say": commentOnDraft})},
	{"/drafts/{id}/history", versions, nil},
	{"/drafts/{id}/history/{edit}", version, acts{"": restoreVersion}},
	{"/bylaws", bylaws, nil},
	{"/records/{id}", signedRecord, nil},
	{"/records/{id}/proof", recordProof, acts{"stay": stay}},
}
