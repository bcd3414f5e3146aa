package io.skep.cli.live;

import io.skep.cli.components.Components;
import io.skep.drivers.CloudAccount;
import io.skep.drivers.DefaultSize;
import io.skep.drivers.Driver;
import io.skep.drivers.Site;
import io.skep.drivers.host.HostType;
import io.skep.drivers.registry.Drivers;
import io.skep.drivers.support.DriverSchemas;
import io.skep.plans.apply.Ownership;
import io.skep.plans.core.config.Topology;
import io.skep.plans.core.config.load.TopologyReader;
import io.skep.plans.core.model.Resource;
import io.skep.plans.failure.UserError;
import io.skep.plans.hcl.diagnostic.Diagnostics;
import io.skep.plans.remote.Command;
import io.skep.plans.remote.CommandResult;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.OpaqueValues;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import io.skep.provision.ssh.SshConnections;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintWriter;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;

/**
 * The program behind {@code ./dev live DRIVER}. It takes the settings of a topology's first host with that driver, asks
 * for approval, runs {@link LiveContract} and cleans up, also after Ctrl-C.
 *
 * @param workDirectory where the hosts' SSH key is stored
 */
record LiveRun(
        Driver driver,
        Path topologyDirectory,
        Path workDirectory,
        Map<String, String> environment,
        BufferedReader in,
        PrintWriter out) {

    private static final Duration BOOT_TIMEOUT = Duration.ofMinutes(5);

    /** Takes the driver's name, the topology's directory and an empty directory. */
    public static void main(String[] args) throws IOException, InterruptedException {
        PrintWriter out = new PrintWriter(System.out, true, Charset.defaultCharset());
        Thread main = Thread.currentThread();
        CountDownLatch finished = new CountDownLatch(1);
        Thread hook = new Thread(() -> awaitCleanUp(main, finished, out));
        boolean passed = false;
        try (SshConnections ssh = SshConnections.fromEnvironment()) {
            BufferedReader in = new BufferedReader(new InputStreamReader(System.in, Charset.defaultCharset()));
            passed = new LiveRun(Drivers.named(args[0]), Path.of(args[1]), Path.of(args[2]), System.getenv(), in, out)
                    .run(
                            (name, endpoint) -> logIn(ssh, name, endpoint, out),
                            () -> Runtime.getRuntime().addShutdownHook(hook));
        } catch (UserError | RemoteException e) {
            out.println("Error: " + e.getMessage());
        } finally {
            finished.countDown();
        }
        System.exit(passed ? 0 : 1);
    }

    /** Keeps the process alive after a signal until the hosts are destroyed. */
    private static void awaitCleanUp(Thread main, CountDownLatch finished, PrintWriter out) {
        if (finished.getCount() > 0) {
            out.println("Stopping. Wait for the hosts to be destroyed.");
            main.interrupt();
            try {
                finished.await();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void logIn(SshConnections ssh, String name, Endpoint endpoint, PrintWriter out)
            throws RemoteException, InterruptedException {
        CommandResult id =
                ssh.connect(name, endpoint, BOOT_TIMEOUT, out::println).query(Command.readOnly("id -u"));
        if (!id.stdout().strip().equals("0")) {
            throw new RemoteException("cannot run a command as root on " + name + ": " + id.stderr(), false);
        }
        out.println("ok: the host has the expected SSH host key, and accepts skep's key");
    }

    /**
     * Returns whether the contract held and nothing was left in the account.
     *
     * @param onApproval called before anything is created
     */
    boolean run(LiveContract.Login login, Runnable onApproval)
            throws IOException, RemoteException, InterruptedException {
        String lineage = UUID.randomUUID().toString();
        Ownership owner = new Ownership("skep-live-" + lineage.substring(0, 6), lineage);
        Site site = withSize(new Site(owner, topologyDirectory, workDirectory, readSettings(), out::println));
        Optional<CloudAccount> account = driver.checkAccount(site);
        account.ifPresent(checked -> checked.warnings().forEach(warning -> out.println("Warning: " + warning)));
        out.println("This creates " + LiveContract.HOSTS.size() + " hosts, named " + owner.topology()
                + "-*, and destroys them again."
                + account.map(checked -> " They will be billed to " + checked.description() + ".")
                        .orElse(""));
        out.println("Type \"yes\" to confirm.");
        if (!"yes".equals(Objects.requireNonNullElse(in.readLine(), "").strip())) {
            out.println("Canceled. Nothing was created.");
            return false;
        }
        onApproval.run();
        LiveContract contract = new LiveContract(driver, site, login);
        boolean held = false;
        boolean clean;
        try {
            contract.run();
            held = true;
        } catch (LiveContract.Violation | RemoteException | UserError e) {
            out.println("FAILED: " + e.getMessage());
        } catch (InterruptedException e) {
            out.println("Interrupted.");
        } finally {
            clean = cleanUp(contract, owner);
        }
        out.println(held && clean ? "The contract holds." : "The contract did not pass.");
        return held && clean;
    }

    /** Runs on its own thread, so that a signal that arrives during the clean-up does not interrupt it. */
    private boolean cleanUp(LiveContract contract, Ownership owner) {
        out.println("Destroying the hosts.");
        List<String> leftovers = CompletableFuture.supplyAsync(
                        () -> {
                            try {
                                return contract.cleanUp();
                            } catch (InterruptedException e) {
                                return List.of("the clean-up was interrupted");
                            }
                        },
                        task -> Thread.ofPlatform().start(task))
                .join();
        leftovers.forEach(leftover -> out.println("LEFT: " + leftover));
        out.println(
                leftovers.isEmpty()
                        ? "Nothing is left in the account."
                        : "Remove everything named " + owner.topology()
                                + "* in the cloud's console: it may still be billed.");
        return leftovers.isEmpty();
    }

    /** Chooses the size as a plan would, if the topology leaves it to the driver. */
    private Site withSize(Site site) throws RemoteException, InterruptedException {
        if (!(driver instanceof DefaultSize sizes) || DriverSchemas.isSet(site.settings(), sizes.sizeSetting())) {
            return site;
        }
        Entries settings =
                site.settings().with(sizes.sizeSetting(), Values.text(sizes.chooseSize(site, Optional.empty())));
        return new Site(site.owner(), site.directory(), site.dataDirectory(), settings, site.progressListener());
    }

    private Entries readSettings() {
        Diagnostics problems = new Diagnostics();
        Optional<Topology> topology = new TopologyReader(Components.real().blocks(), environment, problems)
                .read(topologyDirectory, List.of());
        if (topology.isEmpty() || problems.hasErrors()) {
            throw new UserError("The topology in " + topologyDirectory + " is not valid:"
                    + problems.list().stream()
                            .map(problem -> "\n  " + problem.summary() + ": " + problem.detail())
                            .collect(Collectors.joining()));
        }
        return topology.get().resources().values().stream()
                .filter(resource -> resource.address().kind().equals(HostType.KIND))
                .map(Resource::spec)
                .filter(spec -> Values.textOf(spec, "driver").equals(Optional.of(driver.name())))
                .map(spec -> Values.entriesOf(spec, "settings").overlaidWith(Values.entriesOf(spec, "access")))
                .map(settings -> (Entries) OpaqueValues.reveal(settings))
                .findFirst()
                .orElseThrow(() -> new UserError("The topology in " + topologyDirectory
                        + " has no host with the driver " + driver.name() + "."));
    }
}
