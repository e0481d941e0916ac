package coop_test

import (
	"reflect"
	"runtime"
	"strings"
	"testing"

	"coop/internal/lab/tier"
)

// TestLatestRulesKeepTheProcedure repeats those tests of meetings under rules 4 that the later rules must pass too.
func TestLatestRulesKeepTheProcedure(t *testing.T) {
	tier.Long(t)
	t.Parallel()
	for _, test := range []func(*testing.T){
		TestTwoMembersCannotTakeTheBoard,
		TestLateNominationGivesTimeToVote,
		TestConclusionIsFinalOnceTheNoticeHasRun,
		TestMovingAMeetingVoidsTheStatementOfNotice,
		TestOnlyAFirstBallotReopensAProvisionalConclusion,
		TestOnlyEveryVotersOwnBallotWaivesTheNotice,
		TestAbsenteesJoinACountAtShortNotice,
		TestRunOffStandsWhileTheSameCandidatesAreTied,
		TestNewMemberVotesUntilTheItemIsConcluded,
		TestAttendanceGivesAVoteInTheAppNoQuorum,
		TestMoneyNeedsThreeOwnVotesInTheApp,
		TestDemandNeverPassesWhatTheRoomDefeated,
		TestSuspendedCountStandsOnlyIfConfirmed,
		TestAThirdCanDelayAnItemOnce,
		TestRejectedCandidateIsNotElected,
		TestMemberWithoutDeviceCanHoldARoleThatSignsNothing,
		TestAddendumNeedsBothOfficersAndFinalMinutes,
		TestBoardItemWaitsForDissentAndNeedsNoTeller,
		TestDirectorsOwnBallotComesBeforeARecordedOne,
		TestBoardElectsOnlyToPostsWithoutPowers,
		TestFinalMinutesConcludeWhatTheBoardCarried,
		TestBoardItemFollowsTheSeats,
		TestBoardWithTooFewDevicesIsToldSo,
		TestSecretElectionCanBeLost,
		TestLoserWhoWithdrawsChangesNoResult,
		TestCandidateWhoStandsAgainIsLateOnlyAfterTheConclusion,
		TestWithdrawalBeforeTheVoteLeavesAnElectionUnopposed,
		TestAppConfirmsACountFromWhichACandidateHadWithdrawn,
		TestConfirmedTieOpensItsRunOff,
		TestAuthorizingAPostVoidsNoBoardsElection,
		TestApprovalOfNoOptionIsAVoteCast,
		TestVotesForNoneLowerNoMajority,
		TestLateNomineesOwnBallotWinsNoRoleThatTheRoomCannotFill,
		TestLoserWhoWithdrawsAndStandsAgainChangesNoResult,
		TestRunOffInTheRoomOutlastsALosersDeparture,
		TestCandidateWithoutTheBoardsMajorityFailsAlone,
		TestOnlyAProxyOfTheElectingClassReplacesAnAbsentee,
		TestOptionThatMovesMoneyNeedsThreeOwnVotesInTheApp,
		TestStrayPaperForAWithdrawnNomineeStopsNoCount,
		TestTwoOfficersTakeNothingByAnyTypeOfPoll,
		TestMinutesGiveNoHolderTooManyProxies,
		TestLateNomineeNeedsVotesForASpareSeat,
		TestLateNominationElectsNoRejectedCandidate,
		TestWitnessesDoNotEndTheNotice,
		TestBallotsAfterTheNoticeJoinNoRestoredCount,
		TestCopyOfAnItemAllowsNoSecondReferral,
		TestLostRunOffKeepsTheFirstRoundsWinner,
		TestAuthorizingARoleVoidsNoElection,
		TestWitnessesAreOfTwoHouseholds,
		TestLateNominationInTheAppElectsNoRejectedCandidate,
		TestNomineeOfWhomTheRoomHadNotHeardChangesNoResult,
		TestOfficersNomineeTakesNoSpareSeatWithoutAVote,
	} {
		_, name, _ := strings.Cut(runtime.FuncForPC(reflect.ValueOf(test).Pointer()).Name(), ".Test")
		t.Run(name, test)
	}
}
