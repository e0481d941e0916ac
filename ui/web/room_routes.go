package web

// roomSection declares the pages for votes at meetings.
var roomSection = section{}
