package web

// menuSection declares the pages for the parts that a co-op uses.
var menuSection = section{}
