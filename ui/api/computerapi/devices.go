package computerapi

import (
	"coop/node/service/computer"
	"coop/ui/api"
	"coop/ui/api/peopleapi"
)

// deviceCommands lists the commands for the user's computers.
var deviceCommands = []api.CommandSpec{
	api.DeclareCommand[computer.RevokeDevice]("revoke-device", "revoke one of the user's computers"),
	api.DeclareCommand[computer.NameSpare]("name-spare",
		"register a spare recovery phrase in case the current one is stolen"),
	api.DeclareCommand[computer.PassSeat]("pass-seat", "move the user's teller seat to another of their computers"),
}

// DevicesRoute is the endpoint for the user's computers.
var DevicesRoute = api.DeclareQuery(listDevices, api.Route[api.Nothing, DevicesResponse]{
	Path: "devices", Guests: true,
	Does: "list the user's computers",
})

// DevicesResponse lists the user's computers.
type DevicesResponse struct {
	Devices []peopleapi.Device `json:"devices"`
}

func listDevices(pr *api.Presenter, _ api.Nothing) (DevicesResponse, error) {
	return DevicesResponse{peopleapi.PresentMember(pr, pr.Me).Devices}, nil
}
