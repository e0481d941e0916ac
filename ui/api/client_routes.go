package api

import "coop/node/wish"

// clientCommands lists the commands for clients and their jobs.
var clientCommands = []Wish{
	declareCommand[wish.SaveClient]("save-client", "add a client, or change its terms and billing details"),
	declareCommand[wish.SetClientNotes]("set-client-notes", "replace the private notes about a client"),
	declareCommand[wish.OfferService]("offer-service", "make a listing the co-op's own offer"),
	declareCommand[wish.PlanJob]("plan-job", "add, change or end a job for a client"),
	declareCommand[wish.ChangeVisit]("change-visit", "move, reassign or cancel one visit of a job"),
	declareCommand[wish.DeclineVisit]("decline-visit", "say that the user cannot come to a visit"),
	declareCommand[wish.RecordVisit]("record-visit", "record the hours of a visit"),
	declareCommand[wish.ProposeProbation]("propose-probation", "propose the start or end of someone's probation"),
}

// The endpoints for clients and their jobs.
var (
	ClientsR = query(listClients, Route[ClientsQ, ClientsA]{Path: "clients", Does: "list the clients"})
	ClientR  = query(getClient, Route[IDQ, ClientA]{Path: "client", Does: "get a client by its name or ID"})
	JobsR    = query(listJobs, Route[JobsQ, JobsA]{Path: "jobs", Does: "list the jobs for clients"})
	JobR     = query(getJob, Route[IDQ, JobA]{Path: "job", Does: "get a job with its next visits"})
	VisitR   = query(getVisit, Route[VisitQ, VisitA]{Path: "visit", Does: "get one visit of a job with its hours"})
	WeekR    = query(getWeek, Route[WeekQ, WeekA]{Path: "week", Does: "list a week's visits to clients"})
)
