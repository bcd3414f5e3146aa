package io.skep.cli.machine;

import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.drivers.machine.gob.GobReader;
import io.skep.drivers.machine.gob.GobWriter;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.text.eval.function.decoder.JsonDecoder;
import io.skep.plans.text.value.Value;
import io.skep.plans.text.value.Value.Entries;
import io.skep.plans.text.value.Values;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A mock Docker Machine plugin, {@code docker-machine-driver-shell}, which runs as a process and speaks the protocol of
 * Go plugins. It delegates to a shell script, which receives the action, the machine's ID and the machine's directory.
 */
public final class ShellPlugin {
    private static final String GREETING = "CONNECT /_goRPC_ HTTP/1.0\n\n";
    private static final String SERVICE = "RPCServerDriver.";
    private static final long IDLE_TIMEOUT_NANOS = 10_000_000_000L;

    /** The gob type ID of Go's int. */
    private static final int INT = 2;

    private static final int NO_RESULT = 0;

    private final AtomicLong lastCallNanos = new AtomicLong(System.nanoTime());
    private volatile Entries machine = Entries.NONE;

    private ShellPlugin() {}

    /**
     * Installs the plugin and returns the path of the script, which the caller must pass as {@code SHELL_PROGRAM}.
     *
     * @param directory a directory on the PATH
     * @param script the shell script that manages the machines
     */
    public static Path install(Path directory, String script) throws IOException {
        writeExecutable(directory.resolve("docker-machine-driver-shell"), """
                #!/bin/sh
                exec '%s' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '%s' %s
                """.formatted(
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        System.getProperty("java.class.path"),
                        ShellPlugin.class.getName()));
        return writeExecutable(directory.resolve("cloud"), script);
    }

    private static Path writeExecutable(Path file, String text) throws IOException {
        Files.writeString(file, text);
        if (!file.toFile().setExecutable(true)) {
            throw new IOException("cannot make " + file + " executable");
        }
        return file;
    }

    /** Serves RPC calls, and exits after ten seconds without one. */
    public static void main(String[] args) throws IOException {
        if (!"42".equals(System.getenv("MACHINE_PLUGIN_TOKEN"))
                || !"shell".equals(System.getenv("MACHINE_PLUGIN_DRIVER_NAME"))) {
            throw new IllegalStateException("the plugin must be started by docker-machine or skep");
        }
        ShellPlugin plugin = new ShellPlugin();
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            System.out.println("127.0.0.1:" + server.getLocalPort());
            Thread.ofVirtual().start(plugin::exitWhenIdle);
            while (true) {
                Socket client = server.accept();
                Thread.ofVirtual().start(() -> plugin.serve(client));
            }
        }
    }

    private void exitWhenIdle() {
        try {
            while (System.nanoTime() - lastCallNanos.get() < IDLE_TIMEOUT_NANOS) {
                Thread.sleep(100);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        System.exit(1);
    }

    /** The result of an RPC method, with its gob type ID. */
    private record Reply(int type, Value value) {}

    private void serve(Socket client) {
        try (client) {
            client.getInputStream().readNBytes(GREETING.length());
            OutputStream out = new BufferedOutputStream(client.getOutputStream());
            out.write("HTTP/1.0 200 Connected to Go RPC\n\n".getBytes(StandardCharsets.US_ASCII));
            out.flush();
            GobReader requests = new GobReader(client.getInputStream());
            GobWriter writer = new GobWriter(out);
            int response = writer.defineStruct(
                    "Response",
                    List.of(
                            Map.entry("ServiceMethod", GobWriter.STRING),
                            Map.entry("Seq", GobWriter.UINT),
                            Map.entry("Error", GobWriter.STRING)));
            int emptyType = writer.defineStruct("", List.of());
            int flagListType = registerFlagTypes(writer);
            while (true) {
                Entries request = (Entries) requests.read();
                Value argument = requests.read();
                String method = Values.textOf(request, "ServiceMethod").orElseThrow();
                String error = "";
                Reply reply = new Reply(NO_RESULT, Entries.NONE);
                try {
                    reply = handle(method.substring(SERVICE.length()), argument, flagListType);
                } catch (IOException e) {
                    error = String.valueOf(e.getMessage());
                }
                writer.write(response, request.with("Error", Values.text(error)));
                writer.write(reply.type() == NO_RESULT ? emptyType : reply.type(), reply.value());
            }
        } catch (IOException e) {
            // The client disconnected.
        }
    }

    /** Registers Docker Machine's flag types and returns the type ID of a list of flags. */
    private static int registerFlagTypes(GobWriter writer) throws IOException {
        int texts = writer.defineSlice("[]string", GobWriter.STRING);
        writer.register("*mcnflag.StringFlag", flag(writer, "StringFlag", GobWriter.STRING));
        writer.register("*mcnflag.IntFlag", flag(writer, "IntFlag", INT));
        writer.register("*mcnflag.StringSliceFlag", flag(writer, "StringSliceFlag", texts));
        writer.register("*mcnflag.BoolFlag", flag(writer, "BoolFlag", GobWriter.STRING));
        return writer.defineSlice("[]mcnflag.Flag", GobWriter.INTERFACE);
    }

    private static int flag(GobWriter writer, String name, int value) throws IOException {
        return writer.defineStruct(
                name,
                List.of(
                        Map.entry("Name", GobWriter.STRING),
                        Map.entry("Usage", GobWriter.STRING),
                        Map.entry("EnvVar", GobWriter.STRING),
                        Map.entry("Value", value)));
    }

    private static Value flag(String type, String name, String usage, String variable, Value defaultValue) {
        Entries fields = Entries.of(Map.of(
                "Name", Values.text(name),
                "Usage", Values.text(usage),
                "EnvVar", Values.text(variable),
                "Value", defaultValue));
        return new GobInterfaceValue("*mcnflag." + type, fields).toEntries();
    }

    private static final Value FLAGS = new Value.Items(List.of(
            flag("StringFlag", "shell-program", "what knows of machines", "SHELL_PROGRAM", Values.text("")),
            flag("StringFlag", "shell-address", "where they are", "SHELL_ADDRESS", Values.text("127.0.0.1")),
            flag("StringFlag", "shell-url", "where their engines listen", "", Values.text("")),
            flag("StringFlag", "shell-key", "who may log in", "", Values.text("")),
            flag("IntFlag", "shell-size", "a number", "SHELL_SIZE,OLD_SIZE", Values.number(512)),
            flag("StringSliceFlag", "shell-tag", "some words", "", Values.texts(List.of("usual"))),
            flag("BoolFlag", "shell-large", "true or false", "", Values.text(""))));

    private Reply handle(String method, Value argument, int flagListType) throws IOException {
        lastCallNanos.set(System.nanoTime());
        switch (method) {
            case "Close" -> System.exit(0);
            case "SetConfigRaw" -> machine = (Entries) JsonDecoder.decode(((Value.Text) argument).text());
            case "SetConfigFromFlags" ->
                Values.entriesOf((Entries) GobInterfaceValue.of(argument).value(), "Values")
                        .entries()
                        .forEach((name, value) -> machine =
                                machine.with(name, GobInterfaceValue.of(value).value()));
            case "PreCreateCheck" -> {
                if (text("shell-url").isEmpty()) {
                    throw new IOException("shell-url is missing");
                }
            }
            case "Create" -> {
                machine = machine.with("ID", Values.text(runScript("name")));
                System.out.println("Making " + text("ID") + "...");
                runScript("create");
            }
            case "Start", "Stop", "Kill", "Restart", "Remove" -> runScript(method.toLowerCase(Locale.ROOT));
            default -> {
                return handleQuery(method, flagListType);
            }
        }
        return new Reply(NO_RESULT, Entries.NONE);
    }

    private Reply handleQuery(String method, int flagListType) throws IOException {
        return switch (method) {
            case "GetVersion" -> new Reply(INT, Values.number(1));
            case "GetCreateFlags" -> new Reply(flagListType, FLAGS);
            case "GetConfigRaw" -> new Reply(GobWriter.BYTES, Values.text(JsonEncoder.encode(machine)));
            case "GetState" -> new Reply(INT, Values.number(isRunning() ? 1 : 4));
            case "GetURL" -> new Reply(GobWriter.STRING, Values.text(url()));
            case "GetIP", "GetSSHHostname" -> new Reply(GobWriter.STRING, Values.text(text("shell-address")));
            case "GetSSHPort" -> new Reply(INT, Values.number(22));
            case "GetSSHUsername" -> new Reply(GobWriter.STRING, Values.text("root"));
            case "GetSSHKeyPath" -> new Reply(GobWriter.STRING, Values.text(text("shell-key")));
            default -> new Reply(NO_RESULT, Entries.NONE);
        };
    }

    /** Returns the engine's URL. Like Docker Machine's own drivers, fails if the machine is not running. */
    private String url() throws IOException {
        if (!isRunning()) {
            throw new IOException("Host is not running");
        }
        return text("shell-url");
    }

    private boolean isRunning() throws IOException {
        return runScript("state").equals("running");
    }

    private String text(String name) {
        return Values.textOf(machine, name).orElse("");
    }

    private String runScript(String action) throws IOException {
        Path directory = Path.of(text("StorePath"), "machines", text("MachineName"));
        Process process = new ProcessBuilder(text("shell-program"), action, text("ID"), directory.toString())
                .redirectErrorStream(true)
                .start();
        try {
            String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IOException(output);
            }
            return output;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the script", e);
        }
    }
}
