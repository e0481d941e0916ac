package web

// proxySection has the pages for proxies and elected roles.
var proxySection = section{}
