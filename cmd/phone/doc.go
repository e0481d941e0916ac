// Phone is Coop as an installable web app: the same node and the same pages as on a computer, running in a browser.
//
// Compiled for js/wasm, this command is the node. Compiled for any other system, it builds the app's static files:
//
//	go run ./cmd/phone -o bin/phone
//
// The app has four parts, whose scripts are in the directory site/static:
//
//   - The shell (shell.js) is the only top-level page. It starts the worker and holds its WebRTC connections.
//   - The worker (node-worker.js) holds a Web Lock, so that only one tab has a node, and runs this program.
//   - A frame in the shell shows the pages of package web. Until the node runs, another shows a copy of the last Home.
//   - The service worker (service-worker.js) keeps one verified version of all files. It refuses requests from other
//     sites, and passes those of the frame through the shell to the worker.
//
// The app must be served over HTTPS at the root of an origin, because the pages use absolute paths.
package main
