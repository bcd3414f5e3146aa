package io.skep.cli.machine;

import io.skep.drivers.machine.gob.GobInterfaceValue;
import io.skep.drivers.machine.gob.GobReader;
import io.skep.drivers.machine.gob.GobWriter;
import io.skep.plans.hcl.codec.JsonEncoder;
import io.skep.plans.text.eval.function.JsonDecoder;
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
    private static final long PATIENCE = 10_000_000_000L;

    /** The gob type ID of Go's int. */
    private static final int INT = 2;

    private static final int NOTHING = 0;

    private final AtomicLong heard = new AtomicLong(System.nanoTime());
    private volatile Entries machine = Entries.NONE;

    private ShellPlugin() {}

    /**
     * Installs the plugin and returns the path of the script, which the caller must pass as {@code SHELL_PROGRAM}.
     *
     * @param folder a directory on the PATH
     * @param script the shell script that manages the machines
     */
    public static Path install(Path folder, String script) throws IOException {
        program(folder.resolve("docker-machine-driver-shell"), """
                #!/bin/sh
                exec '%s' -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp '%s' %s
                """.formatted(
                        Path.of(System.getProperty("java.home"), "bin", "java"),
                        System.getProperty("java.class.path"),
                        ShellPlugin.class.getName()));
        return program(folder.resolve("cloud"), script);
    }

    private static Path program(Path file, String text) throws IOException {
        Files.writeString(file, text);
        if (!file.toFile().setExecutable(true)) {
            throw new IOException("cannot make " + file + " executable");
        }
        return file;
    }

    /** Serves RPC calls, and exits after ten seconds without one. */
    public static void main(String[] none) throws IOException {
        if (!"42".equals(System.getenv("MACHINE_PLUGIN_TOKEN"))
                || !"shell".equals(System.getenv("MACHINE_PLUGIN_DRIVER_NAME"))) {
            throw new IllegalStateException("the plugin must be started by docker-machine or skep");
        }
        ShellPlugin plugin = new ShellPlugin();
        try (ServerSocket server = new ServerSocket(0, 5, InetAddress.getLoopbackAddress())) {
            System.out.println("127.0.0.1:" + server.getLocalPort());
            Thread.ofVirtual().start(plugin::endUnheard);
            while (true) {
                Socket caller = server.accept();
                Thread.ofVirtual().start(() -> plugin.serve(caller));
            }
        }
    }

    private void endUnheard() {
        try {
            while (System.nanoTime() - heard.get() < PATIENCE) {
                Thread.sleep(100);
            }
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
        System.exit(1);
    }

    /** The result of an RPC method, with its gob type ID. */
    private record Answer(int type, Value value) {}

    private void serve(Socket caller) {
        try (caller) {
            caller.getInputStream().readNBytes(GREETING.length());
            OutputStream out = new BufferedOutputStream(caller.getOutputStream());
            out.write("HTTP/1.0 200 Connected to Go RPC\n\n".getBytes(StandardCharsets.US_ASCII));
            out.flush();
            GobReader requests = new GobReader(caller.getInputStream());
            GobWriter answers = new GobWriter(out);
            int response = answers.struct(
                    "Response",
                    List.of(
                            Map.entry("ServiceMethod", GobWriter.TEXT),
                            Map.entry("Seq", GobWriter.UNSIGNED),
                            Map.entry("Error", GobWriter.TEXT)));
            int nothing = answers.struct("", List.of());
            int flags = flags(answers);
            while (true) {
                Entries request = (Entries) requests.read();
                Value argument = requests.read();
                String method = Values.textOf(request, "ServiceMethod").orElseThrow();
                String error = "";
                Answer answer = new Answer(NOTHING, Entries.NONE);
                try {
                    answer = answer(method.substring(SERVICE.length()), argument, flags);
                } catch (IOException refused) {
                    error = String.valueOf(refused.getMessage());
                }
                answers.write(response, request.with("Error", Values.text(error)));
                answers.write(answer.type() == NOTHING ? nothing : answer.type(), answer.value());
            }
        } catch (IOException over) {
            // The client disconnected.
        }
    }

    /** Registers Docker Machine's flag types and returns the type ID of a list of flags. */
    private static int flags(GobWriter answers) throws IOException {
        int texts = answers.list("[]string", GobWriter.TEXT);
        answers.name("*mcnflag.StringFlag", flag(answers, "StringFlag", GobWriter.TEXT));
        answers.name("*mcnflag.IntFlag", flag(answers, "IntFlag", INT));
        answers.name("*mcnflag.StringSliceFlag", flag(answers, "StringSliceFlag", texts));
        answers.name("*mcnflag.BoolFlag", flag(answers, "BoolFlag", GobWriter.TEXT));
        return answers.list("[]mcnflag.Flag", GobWriter.ANYTHING);
    }

    private static int flag(GobWriter answers, String name, int value) throws IOException {
        return answers.struct(
                name,
                List.of(
                        Map.entry("Name", GobWriter.TEXT),
                        Map.entry("Usage", GobWriter.TEXT),
                        Map.entry("EnvVar", GobWriter.TEXT),
                        Map.entry("Value", value)));
    }

    private static Value flag(String type, String name, String usage, String variable, Value usual) {
        Entries fields = Entries.of(Map.of(
                "Name", Values.text(name),
                "Usage", Values.text(usage),
                "EnvVar", Values.text(variable),
                "Value", usual));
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

    private Answer answer(String method, Value argument, int flags) throws IOException {
        heard.set(System.nanoTime());
        switch (method) {
            case "Close" -> System.exit(0);
            case "SetConfigRaw" -> machine = (Entries) JsonDecoder.value(((Value.Text) argument).text());
            case "SetConfigFromFlags" ->
                Values.entriesOf((Entries) GobInterfaceValue.of(argument).value(), "Values")
                        .entries()
                        .forEach((name, value) ->
                                machine = machine.with(name, GobInterfaceValue.of(value).value()));
            case "PreCreateCheck" -> {
                if (text("shell-url").isEmpty()) {
                    throw new IOException("shell-url is missing");
                }
            }
            case "Create" -> {
                machine = machine.with("ID", Values.text(script("name")));
                System.out.println("Making " + text("ID") + "...");
                script("create");
            }
            case "Start", "Stop", "Kill", "Restart", "Remove" -> script(method.toLowerCase(Locale.ROOT));
            default -> {
                return told(method, flags);
            }
        }
        return new Answer(NOTHING, Entries.NONE);
    }

    private Answer told(String method, int flags) throws IOException {
        return switch (method) {
            case "GetVersion" -> new Answer(INT, Values.number(1));
            case "GetCreateFlags" -> new Answer(flags, FLAGS);
            case "GetConfigRaw" -> new Answer(GobWriter.BYTES, Values.text(JsonEncoder.of(machine)));
            case "GetState" -> new Answer(INT, Values.number(runs() ? 1 : 4));
            case "GetURL" -> new Answer(GobWriter.TEXT, Values.text(url()));
            case "GetIP", "GetSSHHostname" -> new Answer(GobWriter.TEXT, Values.text(text("shell-address")));
            case "GetSSHPort" -> new Answer(INT, Values.number(22));
            case "GetSSHUsername" -> new Answer(GobWriter.TEXT, Values.text("root"));
            case "GetSSHKeyPath" -> new Answer(GobWriter.TEXT, Values.text(text("shell-key")));
            default -> new Answer(NOTHING, Entries.NONE);
        };
    }

    /** Returns the engine's URL. Like Docker Machine's own drivers, fails if the machine is not running. */
    private String url() throws IOException {
        if (!runs()) {
            throw new IOException("Host is not running");
        }
        return text("shell-url");
    }

    private boolean runs() throws IOException {
        return script("state").equals("running");
    }

    private String text(String name) {
        return Values.textOf(machine, name).orElse("");
    }

    private String script(String act) throws IOException {
        Path folder = Path.of(text("StorePath"), "machines", text("MachineName"));
        Process process = new ProcessBuilder(text("shell-program"), act, text("ID"), folder.toString())
                .redirectErrorStream(true)
                .start();
        try {
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            if (process.waitFor() != 0) {
                throw new IOException(said);
            }
            return said;
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while waiting for the script", stopped);
        }
    }
}
