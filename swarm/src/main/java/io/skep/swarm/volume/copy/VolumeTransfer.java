package io.skep.swarm.volume.copy;

import static io.skep.plans.warning.ProgressWarnings.CLEANUP_INCOMPLETE;

import io.skep.plans.apply.ApplyContext;
import io.skep.plans.concurrent.FanOut;
import io.skep.plans.core.runtime.FailureMessage;
import io.skep.plans.failure.NextStep;
import io.skep.plans.remote.Endpoint;
import io.skep.plans.remote.RemoteException;
import io.skep.plans.remote.RemoteStream;
import io.skep.plans.resource.Address;
import io.skep.plans.text.Wording;
import io.skep.swarm.manager.NodeOutputs;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies a volume to another host with rsync. The hosts connect over SSH, with a key that exists only meanwhile and can write to
 * nothing but the new copy. If they cannot, the bytes pass through skep.
 */
final class VolumeTransfer {

    /** rsync's statuses for files that changed or vanished while it read them. */
    private static final Set<Long> CHANGED_MEANWHILE = Set.of(23L, 24L);

    /** The passes that compare the whole volume with an earlier copy, whose hard links may be outdated. */
    private static final Set<String> RELINKING_PASSES = Set.of("resumed", "changes", "last");

    private static final int BUFFER_SIZE = 128 * 1024;
    private static final Duration PROGRESS_INTERVAL = Duration.ofSeconds(5);

    private final ApplyContext context;
    private final VolumeCopy source;
    private final VolumeCopy target;
    private final VolumeCopy.Answer measured;
    private boolean direct;

    /** Checks that the copy can be made, and changes nothing. */
    VolumeTransfer(ApplyContext context, VolumeCopy source, Address host, VolumeGate gate)
            throws RemoteException, InterruptedException {
        this.context = context;
        this.source = source;
        this.target = VolumeCopy.on(context, host, source.name());
        this.measured = source.measure(context);
        gate.requireNoOtherUsers(source, measured);
    }

    VolumeCopy source() {
        return source;
    }

    VolumeCopy target() {
        return target;
    }

    /** Makes the new copy a complete one, which continues the source's series of snapshots. */
    void commit(long generation) throws RemoteException, InterruptedException {
        target.run(context, "commit", generation, measured.series());
    }

    /** Copies what it can while the services run. */
    void copyAhead() throws RemoteException, InterruptedException {
        VolumeCopy.Answer space = target.measure(context);
        if (space.isOccupied()) {
            throw occupied(target);
        }
        requireSpace(source, measured.size(), target, space);
        boolean resumed = connect();
        context.progress("copying " + Wording.bytes(measured.size()) + " from "
                + source.host().label() + " to " + target.host().label());
        send(resumed ? "resumed" : "first", true);
        send("changes", true);
        send("recent", true);
        target.run(context, "flush");
    }

    static RemoteException occupied(VolumeCopy target) {
        return new RemoteException(
                        target.host().label() + " already has a volume named " + target.name()
                                + " that skep did not create",
                        false)
                .advising(NextStep.manual("Save what you need from it, and remove it with `docker volume rm`."));
    }

    static void requireSpace(VolumeCopy source, long bytes, VolumeCopy target, VolumeCopy.Answer space)
            throws RemoteException {
        if (space.number("free") < bytes) {
            throw new RemoteException(
                            source + " takes " + Wording.bytes(bytes) + ", but "
                                    + target.host().label() + " has " + Wording.bytes(space.number("free")) + " free",
                            false)
                    .advising(NextStep.manual("Free space on " + target.host().label() + "."));
        }
    }

    /** Completes the copy, and checks it against the source, which nothing may use any more. */
    void copyRest() throws RemoteException, InterruptedException {
        send("last", false);
        send("recent", false);
        send("verify", false);
    }

    /** Removes the keys, and any partial copy. A failure costs only space, so it is a warning. */
    void close() throws InterruptedException {
        for (VolumeCopy copy : List.of(target, source)) {
            try {
                copy.run(context, "close");
            } catch (RemoteException e) {
                context.warnNow(
                        CLEANUP_INCOMPLETE,
                        "a partial copy or a key of the transfer may be left: " + FailureMessage.of(e));
            }
        }
    }

    /** Returns whether the target has part of the data already. */
    private boolean connect() throws RemoteException, InterruptedException {
        Endpoint endpoint = Endpoint.fromOutputs(context.outputs(target.host())).orElseThrow();
        List<String> arguments = new ArrayList<>(List.of(
                endpoint.user(), String.join("", source.run(context, "key").all("key"))));
        arguments.addAll(measured.all("label"));
        VolumeCopy.Answer receiver = target.run(context, "receive", arguments.toArray());
        String reason = "it has no SSH client, or the login user has no authorized_keys file";
        if (receiver.has("host_key")) {
            // The port at which skep reaches the host may be a forwarded one.
            String ports = Stream.of(22, endpoint.port())
                    .distinct()
                    .map(String::valueOf)
                    .collect(Collectors.joining("\n"));
            String address =
                    NodeOutputs.stored(context, target.host().node()).address().orElse(endpoint.address());
            VolumeCopy.Answer route = source.run(
                    context,
                    "connect",
                    Stream.concat(Stream.of(endpoint.user(), address, ports), receiver.all("host_key").stream())
                            .toArray());
            direct = route.has("direct");
            reason = String.join("", route.all("log")).strip();
        }
        if (!direct) {
            context.note("the data passes through this machine, because "
                    + source.host().label() + " cannot log in to "
                    + target.host().label() + (reason.isEmpty() ? "" : " (" + reason + ")"));
        }
        return receiver.has("resumed");
    }

    private void send(String pass, boolean inUse) throws RemoteException, InterruptedException {
        if (RELINKING_PASSES.contains(pass)) {
            target.run(context, "unlink");
        }
        VolumeCopy.Answer result = direct
                ? source.run(context, source.command("send", List.of(pass)), answer -> {
                    if (answer.has("read")) {
                        showProgress(
                                Long.parseLong(answer.all("read").getFirst().strip()));
                    }
                })
                : relay(pass);
        long status = result.number("status");
        if (status != 0 && !(inUse && CHANGED_MEANWHILE.contains(status))) {
            String reason = String.join("; ", result.all("log"));
            boolean full = reason.contains("No space left");
            throw new RemoteException(
                            (pass.equals("verify")
                                            ? "the copy differs from "
                                            : "rsync exited with " + status + " while copying ")
                                    + source + ": " + reason,
                            false)
                    .advising(NextStep.manual(
                            full ? "Free space on " + target.host().label() + "." : "Fix the cause."));
        }
    }

    private void showProgress(long bytes) {
        context.progress(Wording.bytes(Math.min(bytes, measured.size())) + " of " + Wording.bytes(measured.size()));
    }

    private VolumeCopy.Answer relay(String pass) throws RemoteException, InterruptedException {
        try (RemoteStream receiver = context.connect(target.host()).open(target.command("serve", List.of()));
                RemoteStream sender = context.connect(source.host()).open(source.command("relay", List.of(pass)));
                FanOut.Pending<String, RuntimeException> replies =
                        FanOut.start(() -> pump(receiver, sender, _ -> {}))) {
            String failure = pump(sender, receiver, this::showProgress);
            if (!failure.isEmpty()) {
                context.progress("the relay ended: " + failure + " " + replies.get());
            }
        } catch (IOException e) {
            throw new RemoteException("the connection was lost while copying " + source, true, e);
        }
        return source.run(context, "report");
    }

    /** Returns why it stopped, unless the input ended. rsync's own status says whether the copy is complete. */
    private String pump(RemoteStream from, RemoteStream to, LongConsumer progress) {
        byte[] buffer = new byte[BUFFER_SIZE];
        long total = 0;
        Instant shown = context.now();
        try (OutputStream out = to.out()) {
            for (int count = from.in().read(buffer);
                    count >= 0;
                    count = from.in().read(buffer)) {
                out.write(buffer, 0, count);
                out.flush();
                total += count;
                if (context.now().isAfter(shown.plus(PROGRESS_INTERVAL))) {
                    shown = context.now();
                    progress.accept(total);
                }
            }
            return "";
        } catch (IOException e) {
            return String.valueOf(e.getMessage());
        }
    }
}
