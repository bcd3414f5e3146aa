package io.skep.cli.report;

import io.skep.plans.text.Inspection;
import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs a handler on Ctrl-C and SIGTERM instead of exiting the JVM, until it is closed.
 *
 * <p>The only public API for this is {@code sun.misc.Signal}. It is called through reflection because any direct
 * reference causes a compiler warning.
 */
public final class Signals implements AutoCloseable {
    private static final List<Signals> INSTALLED = new ArrayList<>();
    private static final Map<String, Object> ORIGINAL_HANDLERS = new LinkedHashMap<>();

    private final Thread owner = Thread.currentThread();
    private final Runnable action;

    private Signals(Runnable action) {
        this.action = action;
    }

    /**
     * Installs a handler that is called on a JVM thread for each signal. Until it is closed, it takes the place of the
     * calling thread's earlier handler. The handlers of other threads are still called.
     */
    public static Signals install(Runnable action) {
        Signals signals = new Signals(action);
        synchronized (INSTALLED) {
            if (INSTALLED.isEmpty()) {
                intercept();
            }
            INSTALLED.add(signals);
        }
        return signals;
    }

    /** Restores a signal's previous handler when it is closed. */
    public interface Subscription extends AutoCloseable {
        @Override
        void close();
    }

    /** Calls an action on a JVM thread whenever the terminal's window changes its size. */
    public static Subscription onResize(Runnable action) {
        return subscribe("WINCH", action);
    }

    /** Calls an action on a JVM thread whenever the process continues, as after Ctrl-Z and {@code fg}. */
    public static Subscription onContinue(Runnable action) {
        return subscribe("CONT", action);
    }

    /** Handles Ctrl-Z. The action must run its argument, which stops the process and returns when it continues. */
    public static Subscription onSuspend(Consumer<Runnable> action) {
        return subscribe("TSTP", () -> action.accept(Signals::suspend));
    }

    /** Java cannot raise a signal that it does not handle, so a shell sends it. */
    private static void suspend() {
        Inspection.refuse("start a process");
        try {
            Object handler =
                    setHandler("TSTP", load("SignalHandler").getField("SIG_DFL").get(null));
            try {
                new ProcessBuilder(
                                "/bin/sh",
                                "-c",
                                "kill -TSTP " + ProcessHandle.current().pid())
                        .start()
                        .waitFor();
            } finally {
                setHandler("TSTP", handler);
            }
        } catch (IOException | ReflectiveOperationException e) {
            throw new IllegalStateException("cannot suspend skep", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Subscription subscribe(String name, Runnable action) {
        Object previous = setHandler(name, handlerOf(action));
        return () -> setHandler(name, previous);
    }

    @Override
    public void close() {
        synchronized (INSTALLED) {
            if (INSTALLED.remove(this) && INSTALLED.isEmpty()) {
                ORIGINAL_HANDLERS.forEach(Signals::setHandler);
            }
        }
    }

    private static void dispatch() {
        Map<Thread, Runnable> latest = new LinkedHashMap<>();
        synchronized (INSTALLED) {
            INSTALLED.forEach(signals -> latest.put(signals.owner, signals.action));
        }
        latest.values().forEach(Runnable::run);
    }

    private static void intercept() {
        Object handler = handlerOf(Signals::dispatch);
        for (String name : List.of("INT", "TERM")) {
            ORIGINAL_HANDLERS.put(name, setHandler(name, handler));
        }
    }

    private static Object handlerOf(Runnable action) {
        InvocationHandler invocationHandler = (self, method, arguments) -> switch (method.getName()) {
            case "handle" -> {
                action.run();
                yield null;
            }
            case "equals" -> System.identityHashCode(self) == System.identityHashCode(arguments[0]);
            case "hashCode" -> System.identityHashCode(self);
            default -> "skep's";
        };
        return Proxy.newProxyInstance(
                Signals.class.getClassLoader(), new Class<?>[] {load("SignalHandler")}, invocationHandler);
    }

    /** Returns the previous handler. */
    private static Object setHandler(String name, Object handler) {
        Class<?> signalType = load("Signal");
        try {
            Object signal = signalType.getConstructor(String.class).newInstance(name);
            return signalType
                    .getMethod("handle", signalType, load("SignalHandler"))
                    .invoke(null, signal, handler);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot handle SIG" + name, e);
        }
    }

    private static Class<?> load(String name) {
        try {
            return Class.forName("sun.misc." + name);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("this Java runtime does not provide sun.misc.Signal; use JDK 25", e);
        }
    }
}
