package io.skep.cli.health.data;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.failure.NextStep;
import io.skep.provision.problem.Problem;
import io.skep.provision.problem.Problem.Subject;
import io.skep.provision.problem.Problem.SubjectKind;
import io.skep.swarm.volume.StrandedCopies;
import io.skep.swarm.volume.StrandedCopies.OnHost;
import io.skep.swarm.volume.copy.OldCopy;
import java.util.ArrayList;
import java.util.List;

/** Reports each stranded copy until it is brought back or erased, because its last writes may exist nowhere else. */
public final class StrandedData {

    private StrandedData() {}

    public static List<Problem> read(ReadContext context) throws InterruptedException {
        List<Problem> problems = new ArrayList<>();
        for (OnHost found : FanOut.map(
                StrandedCopies.hostsToSearch(context), host -> OnHost.read(context, host, /* measure= */ false))) {
            found.stranded().forEach(stranded -> problems.add(problem(stranded.copy(), /* isSetAside= */ false)));
            found.old().stream()
                    .filter(OldCopy::isStranded)
                    .forEach(copy -> problems.add(problem(copy, /* isSetAside= */ true)));
            found.failure()
                    .ifPresent(failure -> problems.add(Problem.warning(
                            "volume",
                            Subject.of(SubjectKind.HOST, found.host().label()),
                            found.host().label() + " could not be searched for stranded copies",
                            failure,
                            Problem.manual(
                                    "Check the connection to " + found.host().label() + "."))));
        }
        return problems;
    }

    private static Problem problem(OldCopy copy, boolean isSetAside) {
        // Only the user can tell which data is right, so neither command is a step to follow.
        String choice = "To use it in place of the present data, run `" + copy.restoreCommand(copy.volume())
                + "`. Once you have what you need from it, run `skep volume erase " + copy.name() + "`.";
        return Problem.warning(
                "volume",
                Subject.of(SubjectKind.VOLUME, copy.volume()),
                "Volume " + copy.volume() + " has a stranded copy on "
                        + copy.host().label(),
                copy.name() + " may have writes that the volume lacks",
                isSetAside
                        ? Problem.manual("To read it, mount " + copy.name() + " in a container on "
                                + copy.host().label() + " (docs/guides/disaster-recovery.md#the-server-comes-back). "
                                + choice)
                        : List.of(NextStep.skep("apply")));
    }
}
