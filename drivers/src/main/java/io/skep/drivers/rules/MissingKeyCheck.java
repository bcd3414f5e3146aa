package io.skep.drivers.rules;

import io.skep.drivers.host.HostType;
import io.skep.plans.core.model.Change;
import io.skep.plans.core.model.ResourceState;
import io.skep.plans.core.model.ResourceStatus;
import io.skep.plans.core.plan.Plan;
import io.skep.plans.core.state.State;
import io.skep.plans.failure.NextStep;
import io.skep.plans.failure.UserError;
import io.skep.plans.local.GeneratedKeys;
import io.skep.plans.local.LocalPaths;
import io.skep.plans.provider.object.WrittenFile;
import io.skep.plans.resource.Address;
import io.skep.plans.resource.Kinds;
import io.skep.plans.schema.SpecReader;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Refuses a plan if the SSH key of an existing host is missing on the machine that runs skep. Otherwise the driver
 * would generate a new key, and could install it in place of the key with which the rest of the team logs in.
 *
 * @param hasAgent whether the environment names an SSH agent, which may hold a key that has no file
 */
public record MissingKeyCheck(LocalPaths paths, boolean hasAgent) {
    private record Login(Optional<String> key, Value agent, Value password, Value extraKeys) {}

    private static final SpecReader<Login> LOGIN = SpecReader.of(Login.class);

    /**
     * Checks every host in the state. A missing key is tolerated only if the host no longer exists, or if the plan
     * removes it without logging in.
     *
     * @throws UserError if the plan needs a key that is missing
     */
    public void check(Plan plan, State state) {
        Map<Address, Change> changes = new HashMap<>();
        plan.changes().forEach(change -> changes.put(change.address(), change));
        Set<Address> hostsNeedingCleanup = plan.steps().stream()
                .map(step -> step.step().address())
                .filter(address -> !address.kind().equals(HostType.KIND))
                .filter(address -> changes.get(address) instanceof Change.Delete)
                .map(address -> address.host())
                .collect(Collectors.toSet());
        for (ResourceState host : state.resources().values()) {
            if (host.address().kind().equals(HostType.KIND)) {
                Change change = changes.getOrDefault(host.address(), new Change.NoOp(host.address()));
                checkHost(host, change, hostsNeedingCleanup.contains(host.address()), state);
            }
        }
    }

    private void checkHost(ResourceState host, Change change, boolean needsCleanup, State state) {
        Optional<Path> missingGeneratedKey = paths.missingGeneratedKey(host.outputs());
        if (change instanceof Change.Delete && needsCleanup) {
            Optional<String> problem = missingGeneratedKey
                    .map(GeneratedKeys::missingKeyMessage)
                    .or(() -> missingUserKey(host.outputs()).map(key -> "SSH key " + key + " does not exist"));
            if (problem.isPresent()) {
                throw new UserError(
                        "Cannot log in to " + host.address() + ": " + problem.get()
                                + ". Nothing was changed. To destroy it without logging in, add -forget-unreachable.",
                        restoreSteps(host, state));
            }
        } else if (missingGeneratedKey.isPresent() && willRemain(host, change)) {
            throw new UserError("Cannot log in to " + host.address() + ": "
                    + GeneratedKeys.missingKeyMessage(missingGeneratedKey.get())
                    + ". Nothing was changed. If the key is lost, see docs/guides/state.md.");
        }
    }

    /**
     * Returns whether the existing host stays in use after the plan. A host that is being removed does not: a driver
     * deletes its key with the last host, so an interrupted destroy can leave such a host without a key.
     */
    private static boolean willRemain(ResourceState host, Change change) {
        return switch (change) {
            case Change.NoOp _, Change.Update _ -> true;
            case Change.Create create -> create.resumed() && host.status() != ResourceStatus.REMOVING;
            case Change.Replace _, Change.Delete _, Change.Forget _ -> false;
        };
    }

    private List<NextStep> restoreSteps(ResourceState host, State state) {
        Optional<Path> key = missingUserKey(host.outputs());
        return state.resources().values().stream()
                .filter(stored -> Kinds.isProviderResource(stored.address().kind())
                        && WrittenFile.of(stored.outputs(), paths)
                                .filter(file -> key.equals(Optional.of(file.path())))
                                .isPresent())
                .<NextStep>map(stored -> NextStep.skep("apply", "-target=" + stored.address()))
                .toList();
    }

    private Optional<Path> missingUserKey(Entries outputs) {
        Login login = LOGIN.read(outputs);
        boolean hasOtherCredentials = hasAgent
                || !Stream.of(login.agent(), login.password(), login.extraKeys())
                        .allMatch(Value.NOTHING::equals);
        return login.key().map(paths::resolve).filter(key -> !hasOtherCredentials && Files.notExists(key));
    }
}
