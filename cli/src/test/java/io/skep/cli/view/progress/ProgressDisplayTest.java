package io.skep.cli.view.progress;

import static org.assertj.core.api.Assertions.assertThat;

import io.skep.cli.terminal.AnsiStyle;
import io.skep.cli.view.plan.Sample;
import io.skep.plans.core.model.Step;
import io.skep.plans.core.runtime.Event;
import io.skep.plans.resource.Address;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import org.junit.jupiter.api.Test;

class ProgressDisplayTest {
    private static final Step INSTALL = Sample.step("engine.web", "Install Docker Engine on web");
    private static final Address WEB = Address.parse("host.web");

    private final StringWriter shown = new StringWriter();
    private Instant now = Instant.parse("2026-01-01T00:00:00Z");
    private final InstantSource clock = () -> now;

    @Test
    void a_pipe_gets_one_line_when_a_step_begins_and_one_when_it_ends() {
        ProgressDisplay screen = plain();
        screen.on(new Event.StepStarted("1", INSTALL));
        screen.on(new Event.StepLine("1", INSTALL, "Unpacking"));
        screen.on(new Event.StepDone("1", INSTALL, Duration.ofMillis(1234)));

        assertThat(shown).hasToString("""
                engine.web: Install Docker Engine on web ...
                engine.web: Install Docker Engine on web: done after 1.2s
                """);
    }

    @Test
    void warnings_and_notes_of_a_step_are_never_dropped_as_progress_is() {
        ProgressDisplay screen = plain();

        screen.on(new Event.StepLine("1", INSTALL, "warning: no ip_vs"));
        screen.on(new Event.StepLine("1", INSTALL, "note: Arch holds no versions"));

        assertThat(shown).hasToString("engine.web: warning: no ip_vs\nengine.web: note: Arch holds no versions\n");
    }

    @Test
    void a_pipe_gets_a_sign_of_life_every_ten_seconds() {
        ProgressDisplay screen = plain();
        screen.on(new Event.StepStarted("1", INSTALL));
        for (int second = 1; second <= 25; second++) {
            now = now.plusSeconds(1);
            if (second == 15) {
                screen.on(new Event.StepLine("1", INSTALL, "Unpacking docker.io\n"));
            }
            screen.tick();
        }

        assertThat(shown).hasToString("""
                engine.web: Install Docker Engine on web ...
                engine.web: Install Docker Engine on web ... [10s elapsed]
                engine.web: Install Docker Engine on web ... [20s elapsed] Unpacking docker.io
                """);
    }

    @Test
    void long_looking_is_shown_too() {
        ProgressDisplay screen = plain();
        screen.on(new Event.LookStarted(WEB));
        screen.on(new Event.LookStarted(Address.parse("engine.web")));
        screen.on(new Event.LookEnded(WEB, Duration.ofSeconds(1)));
        now = now.plusSeconds(11);
        screen.tick();
        screen.on(new Event.LookEnded(Address.parse("engine.web"), Duration.ofSeconds(11)));
        screen.say("No changes.");

        assertThat(shown).hasToString("""
                Looking at 2 resources, 1 done [11s]
                Looked at 2 resources in 11s.
                No changes.
                """);
    }

    @Test
    void a_failure_shows_the_error_below_the_step() {
        ProgressDisplay screen = plain();
        screen.on(new Event.StepFailed("1", INSTALL, "no space left\non /opt", Duration.ofSeconds(75)));

        assertThat(shown).hasToString("""
                engine.web: Install Docker Engine on web: failed after 1m15s
                  no space left
                  on /opt
                """);
    }

    @Test
    void stopping_tells_how_to_break_off() {
        ProgressDisplay screen = plain();
        screen.on(new Event.Stopping(2));

        assertThat(shown)
                .hasToString(
                        "Stopping. The 2 running steps are finished first, and no new one is begun. Waiting ends now."
                                + " To break them off too, press Ctrl-C again.\n");
    }

    @Test
    void a_terminal_shows_running_steps_below_what_is_finished_and_redraws_them() {
        ProgressDisplay screen = live();
        screen.on(new Event.StepStarted("1", INSTALL));
        screen.on(new Event.StepStarted("2", Sample.step("host.web", "Make host web")));
        screen.tick();
        assertThat(frame()).isEqualTo("""
                ^[?7l/ engine.web: Install Docker Engine on web  0s^[?7h
                ^[?7l/ host.web: Make host web  0s^[?7h
                """);

        now = now.plusSeconds(3);
        screen.on(new Event.StepDone("1", INSTALL, Duration.ofSeconds(3)));
        assertThat(frame()).isEqualTo("""
                ^[2A^[Jengine.web: Install Docker Engine on web: done after 3.0s
                ^[?7l/ host.web: Make host web  3s^[?7h
                """);

        screen.close();
        assertThat(frame()).isEqualTo("^[1A^[J");
    }

    @Test
    void a_terminal_never_shows_more_rows_than_a_small_window_has() {
        ProgressDisplay screen = live();
        for (int index = 0; index < 40; index++) {
            screen.on(new Event.StepStarted("" + index, Sample.step("host.h" + index, "Make host")));
        }
        screen.tick();

        List<String> rows = frame().lines().toList();
        assertThat(rows).hasSize(17);
        assertThat(rows.getLast()).contains("and 24 more");
    }

    @Test
    void what_a_host_prints_cannot_move_the_cursor() {
        ProgressDisplay screen = live();
        screen.on(new Event.StepStarted("1", INSTALL));
        screen.on(new Event.StepLine("1", INSTALL, "10%\r55%\u001b[2J\u0007 unpacking"));
        screen.tick();

        assertThat(frame()).isEqualTo("^[?7l/ engine.web: Install Docker Engine on web  0s  55% unpacking^[?7h\n");
    }

    private ProgressDisplay plain() {
        return new PlainProgress(new PrintWriter(shown), AnsiStyle.PLAIN, clock);
    }

    private ProgressDisplay live() {
        return new LiveProgress(new PrintWriter(shown), AnsiStyle.PLAIN, clock);
    }

    /** What was written since the last call, with escapes made visible. */
    private String frame() {
        String frame = shown.toString().replace("\r", "").replace("\u001b", "^");
        shown.getBuffer().setLength(0);
        return frame;
    }
}
