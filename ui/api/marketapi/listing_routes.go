package marketapi

import (
	"coop/node"
	"coop/node/service/market"
	"coop/ui/api"
)

// listingCommands lists the commands for listings and comments.
var listingCommands = []api.CommandSpec{
	api.DeclareCommand[market.AddListing]("add-listing", "post an offer or a need"),
	api.DeclareCommand[market.EditListing]("edit-listing", "edit the user's own listing"),
	api.DeclareCommand[market.CloseListing]("close-listing", "close the user's own listing"),
	api.DeclareCommand[market.ReopenListing]("reopen-listing", "reopen a closed listing"),
	api.DeclareCommand[market.BringListings]("bring-listings",
		"create those of the given listings that the user does not have"),
	api.DeclareCommand[market.Comment]("comment", "comment on a listing or a proposal"),
	api.DeclareCommand[market.EditComment]("edit-comment", "edit the user's own comment"),
	api.DeclareCommand[market.WithdrawComment]("withdraw-comment", "withdraw a comment, leaving a placeholder"),

	api.DeclareCommand[market.Erase]("erase", "permanently erase the user's own listing or comment from all computers"),
	api.DeclareCommand[market.Hide]("hide", "hide a listing or a comment for everyone, as a moderator"),
	api.DeclareCommand[market.Show]("show", "show a hidden listing or comment again, as a moderator"),
}

// The endpoints for listings, their photos and their comments, and for the edits of a listing or a draft.
var (
	ListingsRoute = api.DeclareQuery(ListListings, api.Route[ListingsRequest, ListingsResponse]{
		Path: "listings", Guests: true,
		Does: "list offers and needs",
	})
	FacetsRoute = api.DeclareQuery(countFacets, api.Route[ListingsRequest, FacetsResponse]{
		Path: "listing-facets",
		Does: "count listings by category and by owner",
	})
	ListingRoute = api.DeclareQuery(getListing, api.Route[api.IDRequest, Listing]{
		Path: "listing", Guests: true,
		Does: "get one listing with its comments",
	})
	CommentRoute = api.DeclareQuery(GetComment, api.Route[api.IDRequest, api.Comment]{
		Path: "comment", Guests: true,
		Does: "get one comment, even if it is hidden",
	})
	ErasureRoute = api.DeclareQuery(GetErasure, api.Route[api.IDRequest, ErasureResponse]{
		Path: "erasure", Guests: true, Screen: screenErasure,
		Does: "get the erasure status of a listing or a comment",
	})
	CommentsRoute = api.DeclareQuery(ListComments, api.Route[CommentsRequest, CommentsResponse]{
		Path: "comments",
		Does: "list the comments on a listing or a proposal",
	})
	AddPhotoRoute = api.DeclareCall(addPhoto, api.Route[AddPhotoRequest, api.Photo]{
		Path: "add-photo", Acts: true,
		MaxBytes: node.MaxPictureBytes/3*4 + 1<<10,
		Does:     "store a picture as a photo for a listing, without its metadata",
	})
	PhotoRoute = api.DeclareCall(getPhoto, api.Route[api.IDRequest, PhotoResponse]{
		Path: "photo",
		Does: "get one size of a photo",
	})
	HistoryRoute = api.DeclareQuery(listEdits, api.Route[HistoryRequest, HistoryResponse]{
		Path: "history", Guests: true,
		Does: "list the edits of a listing or a draft",
	})
	TextRoute = api.DeclareQuery(getText, api.Route[TextRequest, TextResponse]{
		Path: "text", Guests: true,
		Does: "get a version of a listing or a draft, with the author of each part",
	})
	HideRoute = api.DeclareCall(hide, api.Route[HideRequest, api.Nothing]{
		Path: "hide", Acts: true,
		Does: "hide a listing or a comment on this computer",
	})
	ImportRoute = api.DeclareCall(importListings, api.Route[ImportRequest, ImportResponse]{
		Path: "import", Acts: true,
		Does: "import listings from a price list",
	})
)
