package web

// reportSection has the pages for reports and exports.
var reportSection = section{}
