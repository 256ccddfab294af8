title: Running untrusted code
topic: lambda-inside
defaults:
  rate: 200
  startSeconds: 1
vary:
  rate: [300, 450]
  startSeconds: [1.5, 2]
opening: A submission may try to read the expected answers, attack your network or take the machine down. Where does it run, and what keeps it in?
hint: "List what a process can reach: files, the network, CPU, memory and the kernel. What limits each one?"

approaches:
  - id: micro-vm
    name: A microVM for each submission
    says: Each submission gets a fresh microVM or a user-space kernel, with no network and with limits on CPU, memory and processes.
    when: This is the default for hostile code. The submission never calls the host's kernel directly. You maintain sandbox images, and a pool of sandboxes that are already started.
    probes: [answers, cores, sleeper, output, compiler, fork-bomb]

  - id: container
    name: A locked-down container
    says: Each submission gets a fresh container without root or a network, with a seccomp filter and cgroup limits, on isolated hosts.
    when: The usual answer, and quick to start. One kernel exploit is enough to escape the container, so the hosts must hold little of value.
    probes: [kernel, cores, answers, output, sleeper, fork-bomb, compiler]

  - id: subprocess
    name: A subprocess with a timeout
    says: The worker starts each submission as a child process in a temporary directory, and kills it when the time limit has passed.
    exposedBy: What can a submission read and reach before its time is up?
    unfit: Until the time limit, it can read the worker's files and credentials, open connections, and fork until the machine dies.

  - id: scan
    name: Scanning the source
    says: I scan the source for dangerous imports and system calls, reject what matches, and run the rest in a pool of warm interpreters.
    unfit: Code can assemble a forbidden call at run time, where your scan can't see it. It can then tamper with the interpreter that runs the next user's code.

probes:
  - id: answers
    ask: A submission can read everything inside its sandbox. How do you keep it from copying the expected answers?
    right: Pass only the test inputs into the sandbox, and compare its output with the expected answers outside it.
    wrong:
      - text: Mount the test directory as a read-only volume.
        note: Read-only stops writing, but the submission only needs to read the answers.
      - text: Encrypt them, and let the harness inside decrypt them.
        note: The key would then be inside the sandbox too, where the submission can read it.
      - text: Compile them into the harness that calls the code.
        note: The submission runs in the harness's process, and can read its memory.
    hint: Does the sandbox need the answers at all?
    because: The answers never enter the sandbox, so the submission can't read them.

  - id: cores
    ask: Say {rate} submissions arrive each second. Each takes a core for 2 s, and creating and destroying its sandbox takes that core for another {startSeconds} s. How many cores do you need at 60% utilization?
    number: rate * (2 + startSeconds) / 0.6
    hint: By Little's law, busy cores are the rate times the duration.
    because: Each submission takes a core for {2 + startSeconds} s, so {rate * (2 + startSeconds)} cores are busy. To run at 60% utilization, you need {answer}.

  - id: sleeper
    ask: You limit CPU time to two seconds, and cap the memory. Still, some submissions occupy a runner for hours. Why?
    right: They sleep, or block while waiting for input.
    wrong:
      - text: They spin in a loop that makes no system calls.
        note: A spinning loop uses CPU time, so the limit stops it.
      - text: They recurse without end, and fill the stack.
        note: Endless recursion crashes within moments.
      - text: They keep the garbage collector running.
        note: Garbage collection uses CPU time too, so the limit stops it.
    hint: What does the limit count?
    because: A waiting process uses no CPU time, so it never reaches the limit. Add a wall-clock deadline as well.

  - id: kernel
    ask: Your containers are configured perfectly. What kind of attack would still reach the host, but not from a microVM?
    right: Exploiting a kernel bug in one of the allowed system calls.
    wrong:
      - text: Overflowing a buffer in the language runtime.
        note: That only takes over the submission's own process, which is still inside the container.
      - text: Allocating memory until the host runs out.
        note: The container's memory limit stops it long before the host runs out.
      - text: Sending signals to the host's process IDs.
        note: A container sees only its own processes, so it can't signal the host's.
    hint: What do all containers on a host share?
    because: All containers use the host's kernel, so a kernel exploit takes over the host. A microVM has its own kernel, and the exploit takes over only the microVM.

  - id: output
    ask: A host runs {rate / 10} sandboxes. Each prints 150 MB a second for its 2 s, and your runner collects the output in its own memory. How many GB is that?
    number: rate / 10 * 0.3
    unit: GB
    hint: The sandbox's memory limit doesn't cover the runner.
    because: The runner would hold {answer} GB, outside any sandbox's limit. Cap the output, and stop a run that exceeds the cap.

  - id: compiler
    ask: A teammate wants to compile on the host, and sandbox only the binary. What do you say?
    right: It's unsafe, because source code can include the host's files.
    wrong:
      - text: It's safe, because none of the user's code runs until later.
        note: "The compiler still obeys the source, which can #include a secret file from the host."
      - text: It's safe with a time limit and a memory limit on the compiler.
        note: Those limits don't restrict which files the compiler reads.
    hint: What can a source file make a compiler do?
    because: A source file can make the compiler read any file that it has access to. So the compiler belongs in the sandbox too.

  - id: fork-bomb
    ask: A submission forks in an endless loop. Which control stops the processes from multiplying?
    right: A limit on the number of processes in the sandbox's cgroup.
    wrong:
      - text: A CPU time limit for each of its processes.
        note: Each new child process starts with a fresh allowance.
      - text: A timer that kills the parent process.
        note: Killing the parent doesn't kill its children, and they go on forking.
      - text: A low scheduling priority for its user.
        note: The processes would multiply more slowly, but still fill the process table.
    hint: Each child is small and short-lived.
    because: That's a fork bomb. The cgroup's limit counts all of the submission's processes together, so further forks fail.

references:
  - title: "Firecracker: Design, on containing hostile code"
    url: https://github.com/firecracker-microvm/firecracker/blob/main/docs/design.md
