package api

import "coop/node/wish"

// classCommands lists the commands for classes of member.
var classCommands = []Wish{
	declareCommand[wish.ConsentToClass]("consent-to-class", "agree to be moved to a class that has no vote"),
	declareCommand[wish.WithdrawClassConsent]("withdraw-class-consent", "take back that consent before it is used"),
}

// ClassesR is the endpoint for classes of member.
var ClassesR = query(listClasses, Route[Nothing, ClassesA]{Path: "classes",
	Does: "list the classes of member with their terms and members"})
