package web

// classSection declares the pages for classes of member.
var classSection = section{}
