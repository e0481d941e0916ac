package web

// hostingSection declares the pages for the always-on node.
var hostingSection = section{}
