package words

// newsMessages has the messages about notifications and tasks.
var newsMessages = Table{
	"news/accepted":         {Text: "{0} accepted your payment of {1}"},
	"news/asks":             {Text: "{0} requested {1} from you"},
	"news/came":             {Text: "{0} joined, approved by {1}"},
	"news/declined":         {Text: "{0} declined your payment of {1}"},
	"news/declined-slip":    {Text: "{0} declined your request to pay {1} to {2}"},
	"news/declined-request": {Text: "{0} declined your request for {1}"},
	"news/left":             {Text: "{0} left the co-op"},
	"news/may-pay":          {Text: "{0} passed, so the treasury can pay it"},
	"news/needs":            {Text: "{0} is looking for {1}"},
	"news/offers":           {Text: "{0} is offering {1}"},
	"news/passed":           {Text: "{0} passed"},
	"news/pays":             {Text: "{0} sent you {1}"},
	"news/pays-in":          {Text: "{0} sent {1} to the treasury"},
	"news/proposes":         {Text: "{0} proposed {1}"},
	"news/rejected":         {Text: "{0} was rejected"},
	"news/rotated":          {Text: "{0} used their spare recovery phrase, and their old devices were removed"},
	"news/said":             {Text: "{0} commented on {1}"},
	"news/spare": {
		Text: "a spare recovery phrase was set for your account. If this was not you, ask the members to restore " +
			"your access with new keys",
	},
	"news/withdrawn": {Text: "{0} was withdrawn"},
	"hear/how":       {Text: "{0q} is not a notification level. The levels are {1}", Status: Usage},
	"hear/many":      {Text: "you have reached the limit of {0} items with their own notification level"},

	// Reminders.
	"due/accept": {Text: "{0} sent you {1}. Accept the payment to receive it"},
	"due/pay":    {Text: "{0} requested {1} from you and is waiting for your answer"},
	"due/renew":  {Text: "{0} expires soon"},
	"due/settle": {Text: "{0} has conflicting edits from two of your devices. Choose the version to keep"},
	"due/vote":   {Text: "you have not voted on {0} yet"},

	// Tasks.
	"task/accept":       {Text: "{0} sent you {1}, which you can accept or decline"},
	"task/final-credit": {Text: "{0} is no longer in the co-op and still has a credit of {1}"},
	"task/final-recovered": {
		Text: "{0}, but {1}",
	},
	"task/final-debt": {Text: "{0} is no longer in the co-op and still owes {1}"},
	"task/doubted": {
		Text: "{0}, but {1}",
	},
	"task/pay":             {Text: "{0} requested {1} from you"},
	"task/pay-expense":     {Text: "pay {1} to {0} for the approved expense {2q}"},
	"task/propose-members": {Text: "propose membership for {0}. Guests cannot vote, and they start without credit"},
	"task/remove-device":   {Text: "{0} can still act in your name. If it was lost or stolen, remove it now"},
	"task/settle":          {Text: "{0} has conflicting edits. Choose the version to keep"},
	"task/vote":            {Text: "vote on {0}"},
}
