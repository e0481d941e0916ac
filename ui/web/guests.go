package web

// guestPages lists the routes that a guest may open. Any other shows them a notice instead, so a new page is closed
// until it is added here. A page belongs here if it shows no money and no baskets, or only those of the accounts that
// its view sees. The routes that such pages use screen their answers; see [api.Route.Screen].
var guestPages = []string{
	// Home
	"/", "/find", "/news", "/more", "/manage", "/manage/menus", "/help", "/help/{guide}", "/help/{guide}/{article}",
	"/edits",

	// Listings and deals
	"/offers", "/offers/new", "/offers/import", "/offers/{id}", "/offers/{id}/edit", "/offers/{id}/history",
	"/offers/{id}/history/{edit}", "/offers/{id}/request", "/offers/{id}/stock", "/erase/{id}", "/deals", "/deals/{id}",
	"/calendar", "/searches", "/people/{id}/reviews",

	// Orders, the shop and work
	"/orders", "/orders/{id}", "/owed", "/shop", "/shop/bookings/{id}", "/shop/labels", "/payments/code", "/shifts",
	"/shifts/new", "/shifts/{id}", "/shifts/{id}/edit", "/hours", "/hours/{id}",

	// Money
	"/money", "/money/{unit}", "/money/pay", "/money/ask", "/money/statement", "/money/unpaid", "/money/levies",
	"/payments/{id}", "/top-up", "/shares", "/expenses", "/expenses/new", "/expenses/{id}", "/bills", "/bills/new",
	"/bills/import", "/bills/{id}", "/bills/journal/new", "/bills/journal/{id}", "/entries/{id}", "/attachments/{id}",
	"/attach/{id}",

	// Other co-ops
	"/network", "/network/about/{id}", "/network/pay", "/shared/{id}",

	// Decisions and meetings
	"/decisions", "/decisions/new", "/decisions/ask", "/decisions/{id}", "/decisions/{id}/proof",
	"/decisions/{id}/manage", "/decisions/{id}/secret-ballot", "/decisions/{id}/ballots", "/decisions/{id}/amend",
	"/decisions/{id}/amendments/{amendment}", "/drafts/new", "/drafts/{id}", "/drafts/{id}/history",
	"/drafts/{id}/history/{edit}", "/poll-templates", "/poll-templates/{id}", "/discussions", "/discussions/{id}",
	"/decisions/{id}/print", "/items/{id}/ballot-papers", "/meetings/{id}/proxy-form",
	"/secret-ballots", "/bylaws", "/records/{id}", "/records/{id}/proof", "/boards", "/boards/{id}", "/proxy", "/roles",
	"/meetings", "/meetings/new", "/meetings/calendar", "/meetings/{id}", "/meetings/{id}/minutes",
	"/meetings/{id}/proof", "/meetings/{id}/edit", "/meetings/{id}/notice", "/meetings/{id}/election",
	"/meetings/{id}/chair", "/meetings/{id}/roll", "/items/{id}", "/items/{id}/count", "/outcomes", "/outcomes/{id}",

	// People
	"/people", "/people/{id}", "/people/register", "/people/profiles", "/people/profile", "/agreement", "/invites",
	"/classes", "/classes/{id}", "/helpers", "/helpers/{id}", "/helpers/new", "/helpers/statements", "/helpers/notices",
	"/trouble", "/trouble/{id}", "/messages", "/messages/{id}", "/people/{id}/details", "/people/departure",
	"/still-member",

	// This computer
	"/settings", "/computer", "/settings/host", "/settings/reminders", "/words", "/words/check", "/words/spare",
	"/computer/guard", "/computer/lost", "/wait", "/remove", "/sync", "/sync/connect", "/sync/stick", "/sync/pictures",
	"/sync/others", "/sync/reversals", "/homes", "/sample", "/welcome", "/found", "/join", "/restore",
	"/computer/teller", "/program",
}
