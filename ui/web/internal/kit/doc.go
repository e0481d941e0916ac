// Package kit is the base of all pages: the server and its access control, requests, forms, the layout,
// formats and static files. It imports no area, and learns of their pages from a [Site].
//
// An [Area] is a package with templates and a list of [Subject] values. A subject lists its routes. A [Route] has one
// function that builds a [Page] from a view of the state, and one for each action of its forms. Both get the request
// as a [Request]. The page's template gets a [Frame]. English sentences in templates and code are also the keys of
// their translations in package words.
//
// Every page works without JavaScript: an action is a form that is posted to the page that shows it, and is signed at
// most once (see form_once.go). Scripts add live updates and notices.
package kit
