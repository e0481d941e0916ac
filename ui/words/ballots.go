package words

// ballotWording has the messages about the forms for ballots and elections.
var ballotWording = wording{messages: Table{
	"choice/same-place": {
		Text:   "you gave the number {0} to more than one candidate",
		Hint:   "use each number only once",
		Status: Usage,
	},
	"choice/no-answer": {Text: "{0q} is not an answer in this poll", Hint: "choose one of {1}", Status: Usage},
	"election/no-role": {Text: "enter the role that is to be filled", Status: Usage},
}}
