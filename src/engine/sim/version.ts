/**
 * The version of the engine's behavior. Raise it whenever a change to the engine or a reference protocol makes some
 * system, seed and schedule give another trace. Stored run files then say where they differ, and saved panels repeat
 * their actions at the same times. The golden runs in test/engine/sim and test/simulation/catalog/models
 * fail if you forget it.
 */
export const ENGINE_VERSION = 8;
