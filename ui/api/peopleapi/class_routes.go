package peopleapi

import (
	"coop/node/service/people"
	"coop/ui/api"
)

// classCommands lists the commands for classes of member.
var classCommands = []api.CommandSpec{
	api.DeclareCommand[people.ConsentToClass]("consent-to-class", "agree to be moved to a class that has no vote"),
	api.DeclareCommand[people.WithdrawClassConsent]("withdraw-class-consent",
		"take back that consent before it is used"),
}

// ClassesRoute is the endpoint for classes of member.
var ClassesRoute = api.DeclareQuery(listClasses, api.Route[api.Nothing, ClassesResponse]{
	Path: "classes", Guests: true,
	Does: "list the classes of member with their terms and members",
})
