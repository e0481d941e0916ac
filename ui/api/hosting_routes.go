package api

import "coop/node/wish"

// hostingCommands lists the commands for the always-on node.
var hostingCommands = []Wish{
	declareCommand[wish.AddHost]("add-host", "propose a computer as the always-on node"),
	declareCommand[wish.RemoveHost]("remove-host", "propose to remove the always-on node"),
}

// The endpoints for the always-on node.
var (
	HostR = query(getHost, Route[Nothing, HostA]{Path: "host", Does: "describe the always-on node"})

	ConnectHostR = call((*Server).connectHost, Route[ConnectHostQ, ConnectHostA]{Path: "connect-host", Acts: true,
		Does: "connect to a computer that is to become the always-on node"})
)
