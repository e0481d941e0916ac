package words

// menuWording has the sentences about the parts that a co-op uses, and the advice that depends on them.
var menuWording = wording{
	messages: Table{
		"part/orders":    {Text: "Orders", Hint: "Order together from suppliers."},
		"part/shop":      {Text: "Shop", Hint: "A self-service shelf."},
		"part/shifts":    {Text: "Shifts", Hint: "Share the work that needs doing."},
		"part/offers":    {Text: "Offers", Hint: "Listings and deals between members."},
		"part/hours":     {Text: "Hours worked", Hint: "Record and confirm working time."},
		"part/meetings":  {Text: "Meetings", Hint: "Agendas and attendance."},
		"part/rounds":    {Text: "Budget rounds", Hint: "Members divide a budget among projects."},
		"part/bank":      {Text: "Bank and cash", Hint: "Top-ups, payouts and bank statements."},
		"part/expenses":  {Text: "Expenses", Hint: "Repay what members spent for the co-op."},
		"part/bills":     {Text: "Bills", Hint: "Ask many members to pay at once."},
		"part/dues":      {Text: "Dues", Hint: "Regular fees and levies."},
		"part/shares":    {Text: "Shares", Hint: "The members' capital."},
		"part/dividends": {Text: "Dividends", Hint: "Share out a surplus."},
		"part/books":     {Text: "Bookkeeping", Hint: "Invoices, funds and annual accounts."},

		"parts/malformed":   {Text: "the list of parts is not valid", Status: Usage},
		"parts/main-hidden": {Text: "the main job can't be hidden", Hint: "choose another main job", Status: Usage},
		"parts/not-admin":   {Text: "only membership admins can change the menus", Hint: "ask one of them"},
		"parts/unknown":     {Text: "there is no part {0q}", Hint: "choose from {1}", Status: Usage},
		"parts/no-job":      {Text: "{0q} can't be the main job", Hint: "choose from {1}", Status: Usage},
		"parts/both":        {Text: "{0q} can't be both shown and hidden", Status: Usage},
		"parts/unchanged":   {Text: "this changes nothing", Hint: "choose a part to show or hide", Status: Usage},
		"parts/says-set":    {Text: "changed the menus"},
		"parts/news-set":    {Text: "{0} changed the menus"},

		"bylaw/join-approval":     {Text: "Approval of newcomers", Hint: "A change applies to new invitations."},
		"bylaw/approval-optional": {Text: "a script may create invitations that need none"},
		"bylaw/approval-always":   {Text: "an admin approves each newcomer"},

		"remedy/top-up":    {Text: "the balance is low", Hint: "to top up the balance, run `coop bank top-up`"},
		"remedy/treasurer": {Text: "the balance is low", Hint: "ask a treasurer how to pay money in"},
		"remedy/endorse":   {Text: "no vote is needed", Hint: "in this co-op, endorsements make a guest a member"},
	},
	pageHints: map[string]string{"remedy/top-up": "top up the balance to spend more"},
}
