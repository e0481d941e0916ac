package web

// orderSection has the pages for collective orders.
var orderSection = section{}
