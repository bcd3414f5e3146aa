package io.skep.provision.timer;

import io.skep.plans.apply.ReadContext;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.PlanContext;
import io.skep.plans.core.model.order.PlanCheck;
import io.skep.plans.core.survey.Survey;
import io.skep.plans.core.survey.SurveyScope;
import io.skep.plans.hcl.diagnostic.Diagnostic;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.resource.Observed;
import io.skep.plans.schedule.BackupSpec;
import io.skep.provision.resource.OnHostType;
import io.skep.provision.warning.SettingWarnings;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Warns of the backup scripts that skep 0.3.0 installed, unless the plan replaces them. */
public final class OutdatedBackupScripts implements PlanCheck {
    /** Asks each backup's host which script it runs. */
    public static final Survey<?> SURVEY = Survey.ofRefresh(Outdated.class, OutdatedBackupScripts::findOutdated);

    /** What is wrong with such a script. */
    public static final String FLAW =
            "it counts incomplete and empty snapshots as good, and can remove good ones for them";

    private record Outdated(List<Address> backups) {}

    private static Optional<Outdated> findOutdated(ReadContext context, SurveyScope scope)
            throws RemoteException, InterruptedException {
        List<Address> outdated = new ArrayList<>();
        for (Address backup : scope.desired().apply(Kinds.BACKUP).keySet()) {
            if (context.observed(backup) instanceof Observed.Present timer) {
                Address host = OnHostType.hostOf(backup, timer.values());
                String volume = BackupSpec.of(timer.values()).volume();
                if (BackupRecord.read(context, host, volume).outdated()) {
                    outdated.add(backup);
                }
            }
        }
        return outdated.isEmpty() ? Optional.empty() : Optional.of(new Outdated(outdated));
    }

    @Override
    public List<Diagnostic> check(PlanContext context) {
        return context.survey(Outdated.class).stream()
                .flatMap(outdated -> outdated.backups().stream())
                .filter(backup -> context.change(backup) instanceof Change.NoOp)
                .map(backup -> SettingWarnings.BACKUP_SCRIPT_OUTDATED
                        .about(
                                List.of(backup, backup.as(Kinds.VOLUME)),
                                context.describe(backup) + " runs the script of skep 0.3.0: " + FLAW + ".")
                        .withHint("Run `skep apply -replace=" + Command.quote(backup.toString())
                                + "`. That replaces only the timer, and restarts nothing."))
                .toList();
    }
}
