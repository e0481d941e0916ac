package words

// ballotWording has the messages about the forms for ballots and elections.
var ballotWording = mergeWordings(manageWording, wording{messages: Table{
	"choice/same-place": {
		Text:   "you gave the number {0} to more than one candidate",
		Hint:   "use each number only once",
		Status: Usage,
	},
	"choice/no-answer": {Text: "{0q} is not an answer in this poll", Hint: "choose one of {1}", Status: Usage},
	"option/no-day": {
		Text:   "date {0} has a time but no day",
		Hint:   "enter the day, or clear the time",
		Status: Usage,
	},
	"option/gone": {
		Text:   "a change belongs to {0q}, which is no longer an option",
		Hint:   "restore that option, or remove the change",
		Status: Usage,
	},
	"election/no-role": {Text: "enter the role that is to be filled", Status: Usage},
}})
