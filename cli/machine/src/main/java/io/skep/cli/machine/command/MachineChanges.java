package io.skep.cli.machine.command;

import io.skep.cli.machine.args.MachineError;
import io.skep.cli.machine.host.MachineLifecycle;
import io.skep.cli.machine.host.MachineProvisioner;
import io.skep.cli.machine.host.StoreCertificates;
import io.skep.cli.machine.invocation.MachineInvocation;
import io.skep.cli.machine.store.MachineConfig;
import io.skep.drivers.machine.Plugin.MachineState;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.failure.UserError;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;

/** The commands that change existing machines. Each works on several at once, and reports all failures together. */
final class MachineChanges {
    private static final int MAX_CONCURRENCY = 10;
    private static final String NEW_ADDRESSES =
            " machines may have new IP addresses. You may need to re-run the `docker-machine env` command.";

    private interface Change<T> {
        void apply(T target) throws InterruptedException;
    }

    private MachineChanges() {}

    static void start(MachineInvocation invocation) throws InterruptedException {
        changePower(
                invocation,
                "Starting",
                "started",
                lifecycle -> lifecycle.unlessAlready(MachineState.RUNNING).start());
        invocation.out().println("Started" + NEW_ADDRESSES);
    }

    static void stop(MachineInvocation invocation) throws InterruptedException {
        changePower(
                invocation,
                "Stopping",
                "stopped",
                lifecycle -> lifecycle.unlessAlready(MachineState.STOPPED).stop());
    }

    static void kill(MachineInvocation invocation) throws InterruptedException {
        changePower(
                invocation,
                "Killing",
                "killed",
                lifecycle -> lifecycle.unlessAlready(MachineState.STOPPED).kill());
    }

    static void restart(MachineInvocation invocation) throws InterruptedException {
        changePower(invocation, "Restarting", "restarted", MachineLifecycle::restart);
        invocation.out().println("Restarted" + NEW_ADDRESSES);
    }

    /** Resumes an interrupted creation, and corrects drift on the machine. */
    static void provision(MachineInvocation invocation) throws InterruptedException {
        runOnTargets(invocation, machine -> {
            invocation.drivers().lifecycle(machine).create();
            new MachineProvisioner(invocation, machine).apply();
            new StoreCertificates(invocation).copyTo(machine);
        });
    }

    /** Installs the latest engine that the machine's package repositories offer. */
    static void upgrade(MachineInvocation invocation) throws InterruptedException {
        runOnTargets(invocation, machine -> new MachineProvisioner(invocation, machine).upgrade());
    }

    /**
     * Issues a new key and certificate for the engine. With {@code --client-certs}, also replaces the store's CA and
     * client certificate if they have expired.
     */
    static void regenerateCertificates(MachineInvocation invocation) throws InterruptedException {
        if (!invocation.arguments().bool("force")
                && !invocation.confirm("Regenerate TLS machine certs?  Warning: this is irreversible.")) {
            return;
        }
        invocation.announce("Regenerating TLS certificates");
        StoreCertificates certificates = new StoreCertificates(invocation);
        invocation.targetNames().forEach(invocation::modifiableMachine);
        if (invocation.arguments().bool("client-certs")) {
            invocation.out().println("Regenerating local certificates");
            certificates.renewExpired();
        }
        runOnTargets(invocation, machine -> {
            new MachineProvisioner(invocation, machine).renewCertificates();
            certificates.copyTo(machine);
        });
    }

    private static void changePower(
            MachineInvocation invocation, String doing, String done, Change<MachineLifecycle> change)
            throws InterruptedException {
        runOnTargets(invocation, machine -> {
            invocation.announce(doing + " \"" + machine.name() + "\"...");
            change.apply(invocation.drivers().lifecycle(machine));
            invocation.out().println("Machine \"" + machine.name() + "\" was " + done + ".");
        });
    }

    private static void runOnTargets(MachineInvocation invocation, Change<MachineConfig> action)
            throws InterruptedException {
        List<MachineConfig> machines = invocation.targetNames().stream()
                .map(invocation::modifiableMachine)
                .toList();
        List<String> errors = FanOut.map(machines, MAX_CONCURRENCY, machine -> errorOf(action, machine)).stream()
                .flatMap(Optional::stream)
                .toList();
        if (!errors.isEmpty()) {
            throw MachineError.failed(String.join("\n", errors));
        }
    }

    /** Runs the action and returns its failure's message for the user, if it fails. Any other exception is a bug in skep. */
    private static Optional<String> errorOf(Change<MachineConfig> action, MachineConfig machine)
            throws InterruptedException {
        try {
            action.apply(machine);
            return Optional.empty();
        } catch (MachineError | UserError error) {
            return Optional.of(String.valueOf(error.getMessage()));
        } catch (UncheckedIOException error) {
            return Optional.of(error.getMessage() + ": " + error.getCause());
        }
    }
}
