package io.skep.drivers.machine;

import io.skep.plans.remote.RemoteException;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Value.Items;
import io.skep.plans.text.value.Value.Numeric;
import io.skep.plans.text.value.Value.Text;
import io.skep.plans.text.value.Values;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** A plugin that runs as a process and is called over a local port. */
final class RunningPlugin implements Plugin {

    static final String SERVICE = "RPCServerDriver.";
    private static final Value VERSION = Values.number(1);

    private final String name;
    private final Process process;
    private final String address;
    private final PluginOutput said;
    private final RpcConnection work;
    private final PluginHeartbeat pulse;

    RunningPlugin(String name, Process process, String address, PluginOutput said, Consumer<String> lines) throws IOException {
        this.name = name;
        this.process = process;
        this.address = address;
        this.said = said;
        this.work = RpcConnection.to(address);
        try {
            Value version = work.call(SERVICE + "GetVersion");
            if (!version.equals(VERSION)) {
                throw new IOException("it speaks version " + text(version) + " of Docker Machine's protocol, not 1");
            }
        } catch (PluginException refused) {
            throw new IOException(refused.words(), refused);
        }
        this.pulse = new PluginHeartbeat(name, RpcConnection.to(address), said, lines);
    }

    /** A string or number that was answered; empty for the zero that Go leaves out. */
    static String text(Value value) {
        return switch (value) {
            case Text(String text) -> text;
            case Numeric number -> number.plain();
            default -> "";
        };
    }

    private interface Call {
        Value answer() throws IOException, PluginException;
    }

    private Value ask(Call call) throws RemoteException {
        try {
            return call.answer();
        } catch (PluginException refused) {
            // What follows the first line is a trace of calls.
            String words = refused.words().lines().findFirst().orElse("");
            throw new RemoteException("The plugin " + name + " says: " + words, false, refused);
        } catch (IOException lost) {
            throw new RemoteException("The plugin " + name + " ended in the middle of its work", false, lost);
        }
    }

    private Value ask(String method) throws RemoteException {
        return ask(() -> work.call(SERVICE + method));
    }

    @Override
    public List<PluginFlag> flags() throws RemoteException {
        return ask("GetCreateFlags") instanceof Items(List<Value> flags)
                ? flags.stream().flatMap(flag -> PluginFlag.of(flag).stream()).toList()
                : List.of();
    }

    @Override
    public void load(String config) throws RemoteException {
        ask(() -> work.call(SERVICE + "SetConfigRaw", config));
    }

    @Override
    public String config() throws RemoteException {
        return text(ask("GetConfigRaw"));
    }

    @Override
    public void configure(Entries options) throws RemoteException {
        ask(() -> work.call(SERVICE + "SetConfigFromFlags", options));
    }

    @Override
    public void check() throws RemoteException {
        ask("PreCreateCheck");
    }

    @Override
    public void create(Consumer<String> learned) throws RemoteException {
        pulse.tell(Optional.of(learned));
        try {
            ask("Create");
        } finally {
            pulse.tell(Optional.empty());
        }
    }

    @Override
    public void start() throws RemoteException {
        ask("Start");
    }

    @Override
    public void stop() throws RemoteException {
        ask("Stop");
    }

    @Override
    public void kill() throws RemoteException {
        ask("Kill");
    }

    @Override
    public void restart() throws RemoteException {
        ask("Restart");
    }

    @Override
    public void remove() throws RemoteException {
        ask("Remove");
    }

    @Override
    public String url() throws RemoteException {
        return text(ask("GetURL"));
    }

    @Override
    public String address() throws RemoteException {
        return text(ask("GetIP"));
    }

    @Override
    public Power power() throws RemoteException {
        return Power.of(((Numeric) ask("GetState")).number().intValue());
    }

    @Override
    public Login login() throws RemoteException {
        return new Login(
                text(ask("GetSSHHostname")),
                ((Numeric) ask("GetSSHPort")).number().intValue(),
                text(ask("GetSSHUsername")),
                text(ask("GetSSHKeyPath")));
    }

    @Override
    public Entries process() {
        return new PluginProcessRecord(process.pid(), PluginProcessRecord.startOf(process.toHandle()), address).toEntries();
    }

    @Override
    public void close() {
        pulse.close();
        try (work) {
            work.call(SERVICE + "Close");
        } catch (IOException | PluginException ended) {
            // It ends before it answers.
        }
        try {
            if (!process.waitFor(2, TimeUnit.SECONDS)) {
                process.destroyForcibly();
            }
            said.forget();
        } catch (IOException failed) {
            throw new UncheckedIOException("Cannot remove what the plugin " + name + " said", failed);
        } catch (InterruptedException stopped) {
            // It ends by itself soon, and until then it can tell the next run what it made.
            Thread.currentThread().interrupt();
        }
    }
}
