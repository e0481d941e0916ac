package web

// helperSection declares the pages for acting for someone else.
var helperSection = section{}
