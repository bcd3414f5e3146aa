package io.skep.provision.timer;

import io.skep.plans.schedule.Cron;
import java.util.Optional;

/**
 * POSIX shell code that a host runs as root on a schedule, without skep. The host starts it at most once for each time, and
 * never while it still runs. The code runs under {@code set -euf}, and can use:
 *
 * <ul>
 *   <li>{@code $time}, the scheduled time in seconds since the epoch, which is the same on every host;
 *   <li>{@code $deadline}, after which that time counts as missed;
 *   <li>{@code $state} and {@code $run}, its own directories on disk and in memory;
 *   <li>{@code docker}, which has a time limit and fails instead of starting an engine that has stopped.
 * </ul>
 *
 * @param name unique on the host, and made of letters, digits, dots, dashes and underscores
 * @param always sets the variables of the code. It runs every minute, even while the code does, and has no {@code $time}
 * @param code is stored in the clear
 * @param queues whether a run on demand waits for the previous one instead of failing
 * @param ping the URLs that the code calls, if it is a {@link PingTemplate} that was rendered with a ping
 */
record TimerScript(String name, Cron schedule, String always, String code, boolean queues, Optional<TimerPing> ping) {}
