// Package ordersapi is the API for goods and work: collective orders and their suppliers, the shop shelf, sales to the
// public, clients' jobs, hours and shifts. It is an area of package [api], which explains the conventions.
//
// A subject's files start with its name, and [Commands] joins the subjects' commands. Customers' requests and details
// are not in the log, so each device knows only those that it has received. [PublicSiteRoute] and [Receipt] feed the
// public pages, and must never name a member.
package ordersapi
