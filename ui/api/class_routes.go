package api

import "coop/node/service/people"

// classCommands lists the commands for classes of member.
var classCommands = []CommandSpec{
	declareCommand[people.ConsentToClass]("consent-to-class", "agree to be moved to a class that has no vote"),
	declareCommand[people.WithdrawClassConsent]("withdraw-class-consent", "take back that consent before it is used"),
}

// ClassesRoute is the endpoint for classes of member.
var ClassesRoute = query(listClasses, Route[Nothing, ClassesResponse]{
	Path: "classes", Guests: true,
	Does: "list the classes of member with their terms and members",
})
