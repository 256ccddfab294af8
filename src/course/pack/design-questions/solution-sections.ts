/** The `##` headings of a design's worked solution under which the stages of an interview find their model answers. */

/** The headings of a solution's sections, by the member of the interviewer's guide that each stands in for. */
export const GUIDE_SECTIONS = {
  requirements: 'Requirements',
  estimation: 'Estimates',
  api: 'API',
  dataModel: 'Data model',
} as const;

export const ARCHITECTURE_SECTION = 'Architecture';
export const DEEP_DIVES_SECTION = 'Deep dives';
