package words

// hearingWording has the sentences about hearings and interim suspensions.
var hearingWording = wording{messages: Table{
	"hearing/no-expulsion": {
		Text: "there is no open proposal to expel {0}",
		Hint: "propose the expulsion first, or an ordinary suspension",
	},
	"hearing/interim-used": {Text: "{0} was already suspended once during this hearing"},
	"hearing/missed": {
		Text: "{0} became a member after this was proposed, and has had no hearing",
		Hint: "propose the expulsion again",
	},
	"does/suspend-interim": {Text: "suspend {0} until the expulsion is decided, for at most {1} days"},
	"propose/suspend-interim": {
		Text: "Suspend a member during a hearing",
		Hint: "It ends when their expulsion is decided.",
	},
	"task/hearing-expel": {
		Text: "{0} proposes to expel you",
		Hint: "to respond to all voters, comment on the proposal {1}",
	},
	"task/hearing-demote": {
		Text: "{0} proposes to take away your vote",
		Hint: "to respond to all voters, comment on the proposal {1}",
	},
}}
