package words

// joiningWording has the messages about templates, agreements, admission, suspension and profiles.
var joiningWording = wording{
	messages: Table{
		"founding/food": {
			Text: "Food co-op",
			Hint: "One membership admin can make a guest a member. Members aim for 3 shift points a month, and a " +
				"poll needs a turnout of 20%. Members can spend up to €100 while offline.",
		},
		"founding/worker": {
			Text: "Worker co-op",
			Hint: "Only a vote makes a guest a member. A poll needs a turnout of 60%, each member can hold one " +
				"proxy, and expense claims can be up to €250.",
		},
		"founding/time-bank": {
			Text: "Time bank",
			Hint: "Two endorsements make a guest a member. The credit limit is 20 hours, and the maximum balance is" +
				" 100 hours.",
		},
		"founding/housing": {
			Text: "Housing co-op",
			Hint: "Only a vote makes a guest a member. A poll lasts 14 days and needs a turnout of 50%. Each member" +
				" can hold two proxies, and a hearing lasts 30 days.",
		},
		"founding/no-template": {
			Text:   "there is no template called {0q}",
			Hint:   "choose one of these: {1}",
			Status: Usage,
		},
		"bylaw/group-membership": {Text: "Membership"},
		"bylaw/join-questions": {
			Text: "Questions for guests",
			Hint: "Guests are asked to answer these before they become members.",
		},
		"bylaw/endorsements": {
			Text: "Endorsements that make a guest a member",
			Hint: "One must come from a membership admin. With 0, only a vote can do this.",
		},
		"bylaw/hearing-days": {
			Text: "Hearing before a suspension or expulsion",
			Hint: "How long a member has to respond before the vote can pass.",
		},
		"agreement/none": {Text: "this co-op has no membership agreement", Status: NotFound},
		"agreement/replaced": {
			Text: "that is not the current membership agreement",
			Hint: "read the current one before you accept it",
		},
		"agreement/accepted": {Text: "you have already accepted this agreement"},
		"agreement/not-accepted": {
			Text: "{0} has not accepted the membership agreement yet",
			Hint: "ask them to accept it first",
		},
		"agreement/title": {Text: "the agreement's title must have 1 to {0} characters", Status: Usage},
		"agreement/no-text": {
			Text:   "the agreement has no text",
			Hint:   "enter it as the text of the proposal, or choose a draft",
			Status: Usage,
		},
		"endorse/off": {
			Text: "in this co-op, only a vote makes a guest a member",
			Hint: "propose them as a member",
		},
		"endorse/by-guest": {Text: "only members can endorse a guest"},
		"endorse/no-guest": {Text: "{0} is not a guest"},
		"endorse/twice":    {Text: "you have already endorsed {0}"},
		"member/suspended": {
			Text: "{0} is suspended",
			Hint: "a suspended member cannot vote, propose, invite or use a role",
		},
		"suspension/no-member":     {Text: "{0} is not a member, and only members can be suspended"},
		"suspension/none":          {Text: "{0} is not suspended"},
		"suspension/days":          {Text: "a suspension must last 1 to {0} days", Status: Usage},
		"profile/none":             {Text: "you have no profile or answers to erase", Status: NotFound},
		"profile/long":             {Text: "the text has {0} characters, but the limit is {1}", Status: Usage},
		"application/no-questions": {Text: "this co-op has no questions for guests"},
		"application/empty":        {Text: "your answers are empty", Status: Usage},
		"does/agreement":           {Text: "adopt the proposal's text as the membership agreement {0q}"},
		"does/suspend":             {Text: "suspend {0} for {1} days"},
		"does/suspend-one-day":     {Text: "suspend {0} for one day"},
		"does/reinstate":           {Text: "end the suspension of {0}"},
		"propose/suspend": {
			Text: "Suspend a member",
			Hint: "After a hearing, they lose their vote and roles for a time. They can still trade and comment.",
		},
		"propose/reinstate": {
			Text: "End a suspension early",
			Hint: "The member gets their vote and roles back.",
		},
		"propose/agreement": {
			Text: "Adopt a membership agreement",
			Hint: "Guests must accept it before they become members.",
		},
		"form/suspension-days": {
			Text: "Length of the suspension in days",
			Hint: "Up to 365, counted from the decision.",
		},
		"form/agreement-title": {
			Text: "Title of the agreement",
			Hint: "The text of this proposal becomes the agreement.",
		},
		"task/hearing": {
			Text: "{0} proposes to suspend you",
			Hint: "to respond to all voters, comment on the proposal {1#}",
		},
		"task/suspended": {
			Text: "you are suspended until {0d}",
			Hint: "you can still trade and comment, but not vote, propose, invite or use a role",
		},
		"task/agreement": {
			Text: "read and accept the membership agreement {0q}",
			Hint: "coop agreement show",
		},
		"task/join-questions": {
			Text: "answer the questions for guests",
			Hint: "read them with `coop agreement show`, then run: coop member apply TEXT",
		},
		"news/endorsed":         {Text: "{0} endorsed you as a member"},
		"news/restored":         {Text: "your suspension has ended"},
		"record/member-agree":   {Text: "accepted the membership agreement"},
		"record/member-endorse": {Text: "endorsed {0} as a member"},
		"record/member-restore": {Text: "confirmed that the suspension of {0} is over"},

		"record/personal-expire": {Text: "confirmed that the answers or the profile of {0} are no longer needed"},
		"record/personal-forget": {Text: "recorded that {0} has asked for their profile to be erased"},
		"personal/not-admin":     {Text: "only a membership admin can record this request"},
		"personal/not-gone":      {Text: "{0} is still in the co-op, and can erase their own profile"},
		"personal/asked":         {Text: "the profile of {0} is already erased or about to be"},
		"personal/needed":        {Text: "the co-op still needs these details of {0}"},
		"personal/count":         {Text: "the record must name between 1 and {0} documents"},
		"guest/members-only":     {Text: "only members can see this"},
	},
	pageHints: map[string]string{
		"task/agreement":      "guests must accept it to become members",
		"task/hearing":        "to respond to all voters, comment on the proposal",
		"task/join-questions": "your answers help the members to get to know you",
	},
}
